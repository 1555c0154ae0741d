import { defineSource, type UnreachedAddress } from '../../engine/source.ts';
import type { ProbedMonitor } from '../../protocols/ceph/monitor/probe.ts';
import { CephClient, type Reading } from './client.ts';
import { capacity } from './collectors/capacity.ts';
import { daemons } from './collectors/daemons.ts';
import { drives } from './collectors/drives.ts';
import { families } from './collectors/families.ts';
import { freshness } from './collectors/freshness.ts';
import { health } from './collectors/health.ts';
import { histograms } from './collectors/histograms.ts';
import { images } from './collectors/images.ts';
import { layouts } from './collectors/layouts.ts';
import { monitorData } from './collectors/monitor-data.ts';
import { monitors } from './collectors/monitors.ts';
import { osds } from './collectors/osds.ts';
import { pools } from './collectors/pools.ts';
import { unreported } from './collectors/unreported.ts';
import { cephConfig } from './config.ts';
import type { CephFacts } from './facts.ts';

export const ceph = defineSource({
  name: 'ceph',
  profile: {
    title: 'Ceph',
    healthyTexts: { storage: 'Ceph is healthy.' },
    unreachableAlert: () => 'CephSilent',
    hasAnswered: ({ mons }: Partial<CephFacts>) => mons?.mons.some(({ reachable }) => reachable) ?? false,
    isCurrent: ({ staleReasons = [] }: Partial<CephFacts>) => staleReasons.length === 0,
    mayRestOnTimeout: ({ exporters = [], mons, staleReasons = [] }: Partial<CephFacts>) =>
      staleReasons.includes('no_manager') ||
      exporters.some(({ up }) => !up) ||
      (mons?.mons ?? []).some(({ hasTimedOut }) => hasTimedOut),
    dashboards: {
      osd: 'rackwatch-storage',
      mds: 'rackwatch-storage',
      monitor: 'rackwatch-storage',
      manager: 'rackwatch-storage',
    },
  },
  configSchema: cephConfig,
  memberKey: { key: 'ceph_host', help: "Ceph's name of the host, as `ceph osd tree` and `ceph mon metadata` show it." },
  open(config, io) {
    const client = new CephClient(config, io.clock, io.memoryOf?.('ceph', 'cluster'));
    // Managers and monitors belong to the same cluster, so there is one target.
    const targets = [{ name: 'cluster', client }];
    return {
      targets: () => targets,
      expireCaches: () => client.awaitNextCollection(),
      finishReads: () => client.devices.samples.finish(),
      close: () => client.close(),
    };
  },
  async describe({ client, signal }) {
    const reading = await client.read(signal);
    const active = reading.managers.find((answer) => answer.state === 'active');
    const version = reading.lastCluster?.daemons.mgrs.find((mgr) => mgr.active)?.version;
    return { version, clockOffsetSeconds: active?.clockOffsetSeconds, unreached: listUnreached(reading) };
  },
  collectors: [
    families,
    freshness,
    monitors,
    monitorData,
    layouts,
    health,
    capacity,
    osds,
    drives,
    pools,
    daemons,
    images,
    histograms,
    unreported,
  ],
});

/** Configured managers, exporters and monitors that did not answer. */
const listUnreached = ({
  exporters,
  managers,
  monitors: probedMonitors,
  removedMonitors,
}: Reading): readonly UnreachedAddress[] => [
  ...managers.flatMap((answer) =>
    // Requests to the other managers are aborted soon after the active one answers, so a timeout proves nothing.
    answer.state === 'unavailable' && answer.code !== 'timeout'
      ? [{ address: answer.manager, code: answer.code, cause: answer.cause }]
      : [],
  ),
  ...[...exporters].flatMap(([address, failure]) => (failure ? [{ address, ...failure }] : [])),
  ...probedMonitors.filter(({ reachable }) => !reachable.includes(true)).map(describeMonitor),
  ...removedMonitors.map((probed) => ({ ...describeMonitor(probed), cause: 'the cluster does not list it' })),
];

const describeMonitor = ({ monitor }: ProbedMonitor): UnreachedAddress => ({
  address: `monitor ${monitor.label}`,
  code: 'connect',
});
