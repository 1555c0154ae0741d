import { expect, test } from 'vitest';
import { instanceState } from '../../../src/demo/lxd/instance-state.ts';
import { renderMetrics } from '../../../src/demo/lxd/metrics.ts';
import { type DemoInstance, instances } from '../../../src/demo/rack.ts';
import { RackState } from '../../../src/demo/state.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { ofMachine } from '../../verdict/instances/recordings.ts';

/** The series that depend on the agent, and have a value above 0. */
function reported(metrics: string, name: string): ReadonlySet<string> {
  const lines = metrics.split('\n').filter((line) => line.includes(`name="${name}"`) && !line.endsWith(' 0'));
  const kind = /mode="(idle|steal|system|user)"|_(procs|filesystem_size|Mem[A-Z][a-z]+|Cached|Active|disk_read)_/;
  return new Set(lines.map((line) => kind.exec(line)?.[0] ?? ''));
}

test.each([
  ['vm-bsd', 'incus-7.0.2/no-agent-memory-alarm'],
  ['vm-win', 'incus-6.0.4/agent-page-cache-full'],
])('%s reports the same values as %s', (name, recording) => {
  const state = new RackState(systemClock);
  const machine = instances.find((one) => one.name === name) as DemoInstance;
  const metrics = renderMetrics({ state, member: machine.home, query: new URLSearchParams() } as never);
  expect(reported(metrics, name)).toEqual(reported(ofMachine(recording, 'metrics.prom'), 'vm1'));
  const [recorded] = JSON.parse(ofMachine(recording, 'instances.json'));
  expect(Math.sign(instanceState(machine, state).processes)).toBe(Math.sign(recorded.state.processes));
});
