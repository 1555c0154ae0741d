import { expect, test } from 'vitest';
import { appendAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import { instance, lxd } from '../small-cluster.ts';
import { Trace } from '../trace/trace.ts';
import { TracedCluster } from '../trace/traced-cluster.ts';

const crashed = instance('web', 'a', {
  state: 'stopped',
  lastPowerRunning: false,
  stopReason: 'itself',
  autostart: true,
});

/** The crash of p/web on the member a is accepted until it ends. */
function acceptCrash() {
  const cluster = new TracedCluster(new Trace());
  cluster.stepSeconds = 30;
  cluster.hold(lxd({ instances: [instance('web', 'a')] }), 60);
  cluster.hold(lxd({ instances: [crashed] }), 120);
  const fault = { check: 'InstanceDown', thing: 'instance.p.web', state: 'broken' } as const;
  appendAcceptances(cluster.stateFile, [
    { ...fault, unread: [], untilMs: cluster.nowMs + 86_400_000, endsWithFault: true },
  ]);
  cluster.hold(lxd({ instances: [crashed] }), 60);
  return cluster;
}

const countAcceptances = ({ evaluator }: TracedCluster) => evaluator.records.latest?.verdict.acceptances?.length;

test.each([
  ['runs', 'offline', [instance('web', 'a')]],
  ['runs', 'evacuated', [instance('web', 'a')]],
  ['is deleted', 'offline', []],
])('it ends if the instance %s while another member is %s', (_, status, instances) => {
  const cluster = acceptCrash();
  cluster.hold(lxd({ instances: [crashed] }, { c: status }), 180);
  expect(countAcceptances(cluster)).toBe(1);
  cluster.hold(lxd({ instances }, { c: status }), 60);
  expect(countAcceptances(cluster)).toBe(0);
});

test.each([
  ['its own member is offline', lxd({ instances: [instance('web', 'a', { state: 'error' })] }, { a: 'offline' })],
  ['no member answers', { lxd: [{ target: 'cluster', up: false, facts: {} }] }],
])('it lasts while %s', (_, observed) => {
  const cluster = acceptCrash();
  cluster.hold(observed, 600);
  expect(countAcceptances(cluster)).toBe(1);
});
