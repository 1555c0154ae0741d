import type { Snapshot } from '../engine/snapshot.ts';
import type { CephFacts } from '../sources/ceph/facts.ts';
import { type Measure, WHOLE } from './measures.ts';
import { byFirst, byPair, type Recording, recordCounters } from './recording.ts';
import { type Sum, sumSamples } from './samples.ts';

export function readCeph(snapshot: Snapshot, recording: Recording): void {
  const { pools = [], staleReasons = [] } = snapshot.facts as Partial<CephFacts>;
  // A manager without a quorum repeats its last values.
  if (staleReasons.length > 0) return;
  for (const { availableBytes, name, storedBytes } of pools) {
    recording.gauge('cephPoolStored', name, storedBytes);
    if (storedBytes !== undefined && availableBytes !== undefined)
      recording.gauge('cephPoolSize', name, storedBytes + availableBytes);
  }
  const ofPools = (family: string, operation?: string) =>
    sumSamples(snapshot, `rackwatch_ceph_pool_${family}`, ['pool', 'operation'], (labels) =>
      operation === undefined || labels[1] === operation ? labels[0] : undefined,
    );
  recordCounters(recording, 'cephPoolRead', ofPools('bytes_total', 'read'));
  recordCounters(recording, 'cephPoolWrite', ofPools('bytes_total', 'write'));
  recordCounters(recording, 'cephPoolOperations', ofPools('operations_total'));
  readOsds(snapshot, recording);
  const ofImages = (suffix: string) =>
    sumSamples(snapshot, `rackwatch_ceph_rbd_latency_seconds_${suffix}`, ['project', 'name', 'image'], (labels) =>
      labels[1] && !labels[2]?.startsWith('custom_') ? byPair(labels) : undefined,
    );
  recordMeans(recording, 'instanceLatency', ofImages('sum'), ofImages('count'));
}

function readOsds(snapshot: Snapshot, recording: Recording): void {
  const { osds = [] } = snapshot.facts as Partial<CephFacts>;
  for (const { id, sizeBytes, up, usedBytes } of osds) if (up && sizeBytes) recording.gauge('osdUsed', id, usedBytes);
  const ofCluster = (family: string) =>
    sumSamples(snapshot, `rackwatch_ceph_cluster_${family}`, [], () => WHOLE).get(WHOLE)?.total;
  recording.gauge('osdUsed', WHOLE, ofCluster('used_bytes'));
  recording.gauge('osdSize', WHOLE, ofCluster('size_bytes'));
  // The manager keeps the last counters of an OSD that is down.
  const upIds = new Set(osds.flatMap(({ id, up }) => (up ? id : [])));
  for (const keyOf of [byFirst, () => WHOLE]) {
    const ofOsds = (suffix: string) =>
      sumSamples(snapshot, `rackwatch_ceph_osd_operation_latency_seconds_${suffix}`, ['osd'], (labels) =>
        upIds.has(byFirst(labels)) ? keyOf(labels) : undefined,
      );
    const counts = ofOsds('count');
    recordCounters(recording, 'osdOperations', counts);
    recordMeans(recording, 'osdLatency', ofOsds('sum'), counts);
  }
}

type Sums = ReadonlyMap<string, Sum>;

function recordMeans(recording: Recording, measure: Measure, sums: Sums, counts: Sums): void {
  for (const [id, sum] of sums) {
    const count = counts.get(id);
    if (count) recording.counter(measure, id, sum, count.total);
  }
}
