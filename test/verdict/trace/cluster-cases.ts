import { readFileSync } from 'node:fs';
import { INNER, web, cluster as withProbe } from '../../checks/probes/cluster.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { ceph, instance, lxd } from '../small-cluster.ts';
import type { DelayName } from './delays.ts';
import type { TracedCluster } from './traced-cluster.ts';

const crashed = { state: 'stopped', lastPowerRunning: false, stopReason: 'itself', autostart: true };

/** The instances web and db on the member a. */
const withCrashes = (names: readonly string[], statuses = {}) =>
  lxd({ instances: ['web', 'db'].map((name) => instance(name, 'a', names.includes(name) ? crashed : {})) }, statuses);

const healthy = withCrashes([]);
const webDown = withCrashes(['web']);
const bOffline = withCrashes([], { b: 'offline' });
const silent: ObservedCluster = { lxd: [{ target: 'cluster', up: false, facts: {} }] };

const refused = { failure: { step: 'connect', reason: 'fails', isRefused: true } } as const;
const timedOut = { failure: { step: 'connect', reason: 'fails', isTimeout: true } } as const;
const paused = ceph([], [], { health: { flags: ['pauserd', 'pausewr'] } });
const missingPool = (more: object = {}) =>
  lxd({
    failedPools: [{ name: 'local', member: 'a' }],
    instances: [instance('web', 'a', { state: 'stopped', pools: ['local'] })],
    ...more,
  });

/** The only server of a backend of HAProxy is in this instance. */
const behindProxy = (backend: object, isUp: boolean): ObservedCluster => {
  const servers = [{ backend: 'www', name: 'web', address: INNER, isUp }];
  const service = { project: 'p', name: 'proxy', member: 'b' };
  return {
    ...lxd({ instances: [backend, instance('proxy', 'b')] }),
    haproxy: [{ facts: { service, answers: true, servers } }],
  };
};

type Case = (cluster: TracedCluster) => unknown;
type Step = readonly [observed: ObservedCluster, seconds: number];

/** Starts with a minute of the first state. */
const history =
  (first: ObservedCluster, ...steps: readonly Step[]): Case =>
  (cluster) => {
    cluster.hold(first, 60);
    for (const [observed, seconds] of steps) cluster.hold(observed, seconds);
  };

const blackout: ObservedCluster = {
  ...silent,
  ceph: [{ up: false, facts: {} }],
  probes: withProbe({ results: [timedOut] }).probes,
};

/** The OSDs of a dead server are seen three minutes after the server. */
const lateEffect = history(
  { ...healthy, ...ceph() },
  [{ ...bOffline, ...ceph() }, 180],
  [{ ...bOffline, ...ceph([2, 3]) }, 400],
);

const crashAndRepair = history(healthy, [webDown, 90], [healthy, 1000]);

/** For each delay, a history of a cluster whose trace depends on it. */
export const clusterCases = {
  'finding.afterChange': (cluster) => {
    cluster.hold(healthy, 60);
    cluster.hold(missingPool({ lastChangeAtMs: cluster.nowMs }), 120);
  },
  'finding.nextRead': (cluster) => {
    cluster.hold(withProbe({ results: [{ passedAtMs: cluster.nowMs }] }), 60);
    const failing = withProbe({ results: [{ ...refused, passedAtMs: cluster.nowMs }] });
    cluster.stepSeconds = 0.25;
    cluster.hold(failing, 0.5);
    cluster.note(cluster.evaluator.records.latest?.verdict.state ?? '');
  },
  'finding.sameEvent': (cluster) => {
    history(
      { ...healthy, ...ceph() },
      [{ ...healthy, ...ceph([2, 3]) }, 240],
      [{ ...bOffline, ...ceph([2, 3]) }, 60],
    )(cluster);
    cluster.note(
      `began ${(cluster.nowMs - (cluster.evaluator.records.latest?.verdict.incidents[0]?.cause.sinceMs ?? 0)) / 1000} s ago`,
    );
  },
  'finding.effectLead': history(
    { ...withProbe(), ...ceph() },
    [{ ...withProbe(), ...ceph([4]) }, 180],
    [blackout, 170],
  ),
  'finding.probeLead': (cluster) => {
    const failed = {
      facts: { failedPools: [{ name: 'local', member: 'a' }] },
      instances: [{ ...web, pools: ['local'] }],
    };
    cluster.hold(withProbe({ results: [{ passedAtMs: cluster.nowMs }] }), 60);
    cluster.hold(withProbe({ ...failed, results: [{ passedAtMs: cluster.nowMs }] }), 90);
    cluster.hold(withProbe({ ...failed, results: [{ ...refused, passedAtMs: cluster.nowMs }] }), 90);
  },
  'incident.effectLead': (cluster) => {
    cluster.hold({ ...withProbe(), ...ceph() }, 60);
    cluster.hold({ ...withProbe(), ...ceph([4]) }, 120);
    cluster.hold({ ...withProbe({ results: [{ ...timedOut, passedAtMs: cluster.nowMs }] }), ...ceph([4]) }, 60);
    const [incident] = cluster.evaluator.records.latest?.verdict.groups ?? [];
    cluster.note(`at the same time: ${incident?.coincident?.title ?? 'nothing'}`);
  },
  'outage.for': history(healthy, [webDown, 90]),
  'outage.forWithProbe': (cluster) => {
    cluster.hold(withProbe(), 60);
    cluster.hold(withProbe({ instances: [{ ...web, ...crashed }], results: [{ passedAtMs: cluster.nowMs }] }), 120);
  },
  'outage.minCheckDelay': (cluster) => {
    cluster.hold(healthy, 60);
    cluster.stepSeconds = 15;
    cluster.hold(lxd({ instances: [instance('web', 'a', crashed)], lastChangeAtMs: cluster.nowMs }), 120);
  },
  'outage.escalateFor': (cluster) => {
    const instances = [{ ...web, ...crashed }];
    cluster.hold(withProbe(), 60);
    const passedAtMs = cluster.nowMs;
    cluster.hold(withProbe({ instances, results: [{ passedAtMs }] }), 90);
    cluster.hold(withProbe({ instances, results: [{ ...refused, passedAtMs }] }), 90);
  },
  'outage.groupWindow': lateEffect,
  'outage.serverGroupWindow': history(
    healthy,
    [withCrashes(['web', 'db']), 90],
    [withCrashes(['web', 'db'], { a: 'offline' }), 90],
  ),
  'outage.serviceGrace': history(
    behindProxy(web, true),
    [behindProxy({ ...web, state: 'stopped', lastPowerRunning: true }, false), 90],
    [behindProxy(web, false), 330],
  ),
  'outage.clusterBoot': history(
    { ...withProbe(), ...ceph() },
    [blackout, 240],
    [{ ...withProbe({ statuses: { b: 'offline' } }), ...ceph([2, 3]) }, 700],
  ),
  'outage.maxHoldBack': history(ceph(), [
    ceph([], [], { pools: [{ name: 'p', inactivePgs: 8, pgStates: new Map([['peering', 8]]) }] }),
    120,
  ]),
  'outage.titleChange': lateEffect,
  'outage.keepFiringFor': (cluster) => {
    history(healthy, [webDown, 60], [healthy, 100], [webDown, 60])(cluster);
  },
  'outage.exposeEnded': crashAndRepair,
  'outage.keepResolved': async (cluster) => {
    history(healthy, [webDown, 60], [healthy, 400])(cluster);
    await cluster.restart(0);
    cluster.note(
      `${readFileSync(`${cluster.stateFile}.verdict`, 'utf8').includes('"instance.p.web"') ? 'an' : 'no'} outage is stored`,
    );
  },
  'alert.confirmingRead': (cluster) => {
    cluster.hold(healthy, 60);
    cluster.hold({ lxd: [...(bOffline.lxd ?? []), { target: 'b', facts: {} }] }, 180);
  },
  'alert.slowReadLimit': (cluster) => {
    cluster.stepSeconds = 300;
    history({ ...healthy, ...ceph() }, [{ ...healthy, ...paused }, 600], [{ ...silent, ...ceph([0]) }, 600])(cluster);
  },
  'alert.keepInhibited': history(
    { ...healthy, ...ceph() },
    [{ ...bOffline, ...ceph([2]) }, 90],
    [{ ...healthy, ...ceph([2]) }, 400],
  ),
  'alert.jitter': (cluster) => {
    cluster.hold(ceph(), 60);
    cluster.stepSeconds = 14.925;
    cluster.hold(ceph([1]), 360);
  },
  'alert.keepFiring': history(ceph(), [ceph([1]), 360], [ceph(), 400]),
  'alert.keepTexts': (cluster) => {
    history(ceph(), [ceph([1]), 360], [{ ...ceph([1]), ...webDown }, 660])(cluster);
    cluster.note(cluster.evaluator.reportAlerts([])?.firing.at(-1)?.texts.verdict ?? '');
  },
  'alert.keepWhileDown': async (cluster) => {
    history(ceph(), [ceph([1]), 360])(cluster);
    await cluster.restart(25 * 3600);
    cluster.hold(ceph([1]), 60);
  },
  'startup.maxFirstRead': (cluster) => cluster.hold(healthy, 300, ceph()),
  'startup.confirmOutages': history(healthy),
  'startup.maxGap': async (cluster) => {
    history(healthy, [webDown, 15])(cluster);
    await cluster.restart(240);
    cluster.hold(webDown, 5);
    cluster.note(`${cluster.evaluator.openOutages.length} open outages`);
  },
} satisfies Partial<Record<DelayName, Case>>;
