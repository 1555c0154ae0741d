import type { FactsView } from '../engine/insight.ts';
import type { Snapshot } from '../engine/snapshot.ts';
import type { BmcFacts } from '../sources/bmc/facts.ts';
import type { FrrFacts } from '../sources/frr/facts.ts';
import type { SwitchFacts } from '../sources/switch/facts.ts';
import { requestCounters, type ServiceSource, serviceSources } from './measures.ts';
import { readCeph } from './read-ceph.ts';
import { readHost } from './read-host.ts';
import { readLxd } from './read-lxd.ts';
import { byFirst, byPair, type Recording, recordCounters, recordGauges } from './recording.ts';
import { listSamples, sumSamples } from './samples.ts';

const valuesOf = (snapshot: Snapshot, family: string): number[] =>
  listSamples(snapshot, family, []).map(({ value }) => value);

const highest = (values: readonly number[]): number | undefined =>
  values.length === 0 ? undefined : Math.max(...values);

function readBmc(snapshot: Snapshot, recording: Recording): void {
  const member = (snapshot.facts as Partial<BmcFacts>).member || snapshot.target;
  recording.gauge('serverPower', member, valuesOf(snapshot, 'bmc_power_consumption_watts')[0]);
  recording.gauge('serverTemperature', member, highest(valuesOf(snapshot, 'bmc_temperature_celsius')));
  recording.gauge('serverFans', member, highest(valuesOf(snapshot, 'bmc_fan_speed_rpm')));
}

function readRouter(snapshot: Snapshot, recording: Recording): void {
  const { peers } = snapshot.facts as Partial<FrrFacts>;
  recording.gauge('routerSessions', snapshot.target, peers?.filter(({ established }) => established).length);
  recordGauges(recording, 'routerRoutes', sumSamples(snapshot, 'frr_route_total', ['router'], byFirst));
  const ofPeers = (kind: string) =>
    sumSamples(snapshot, `frr_bgp_peer_prefixes_${kind}_count_total`, ['router', 'vrf', 'peer'], (labels) =>
      labels.join('/'),
    );
  recordGauges(recording, 'peerReceived', ofPeers('received'));
  recordGauges(recording, 'peerAdvertised', ofPeers('advertised'));
}

function readSwitch(snapshot: Snapshot, recording: Recording): void {
  const { ports = [] } = snapshot.facts as Partial<SwitchFacts>;
  const used = new Set(ports.flatMap(({ ifName, isUp, role }) => (isUp || role ? ifName : [])));
  const ofPorts = (family: string) =>
    sumSamples(snapshot, family, ['switch', 'ifName'], (labels) =>
      used.has(labels[1] as string) ? byPair(labels) : undefined,
    );
  recordCounters(recording, 'portReceive', ofPorts('ifHCInOctets'));
  recordCounters(recording, 'portSend', ofPorts('ifHCOutOctets'));
  const percent = highest(valuesOf(snapshot, 'cpmCPUTotal1minRev'));
  recording.gauge('switchCpu', snapshot.target, percent === undefined ? undefined : percent / 100);
}

function readService(snapshot: Snapshot, recording: Recording): void {
  const { source, target } = snapshot;
  const family = requestCounters[source as ServiceSource];
  const sums = sumSamples(snapshot, family, [], () => `${source}/${target}`);
  recordCounters(recording, 'serviceRequests', sums);
}

function readProbes(snapshot: Snapshot, recording: Recording): void {
  const sums = sumSamples(snapshot, 'rackwatch_probe_duration_seconds', ['probe'], ([name]) => `probes/${name}`);
  recordGauges(recording, 'probeLatency', sums);
}

const readDns = (snapshot: Snapshot, recording: Recording): void =>
  recording.gauge('probeLatency', `dns/${snapshot.target}`, highest(valuesOf(snapshot, 'dns_response_seconds')));

/** Extracts the values for the pages from a snapshot, by source. */
export const readers: Readonly<Record<string, (snapshot: Snapshot, recording: Recording, facts: FactsView) => void>> = {
  lxd: readLxd,
  incus: readLxd,
  node: readHost,
  ceph: readCeph,
  bmc: readBmc,
  frr: readRouter,
  switch: readSwitch,
  probes: readProbes,
  dns: readDns,
  ...Object.fromEntries(serviceSources.map((source) => [source, readService])),
};
