import { vi } from 'vitest';
import { networks } from '../../../src/demo/rack.ts';
import type { RackState } from '../../../src/demo/state.ts';
import type { Drill, Step } from './drill.ts';

/** With `hang`, the server keeps its power, as in a reboot. */
export type Loss = 'hang' | 'kill';

const announce = (server: string): Step => [-10, (_, demo) => demo.plan(`server.${server}`, 3600)];

/** It ends when the slowest source has seen the return. */
export const unplanned = (server: string, loss: Loss, awaySeconds = 70): Drill => ({
  steps: [
    [0, (state) => state[loss](server)],
    [awaySeconds, (state) => state.revive(server)],
  ],
  endSecond: awaySeconds + 75,
});

export function announced(server: string, loss: Loss, awaySeconds?: number): Drill {
  const { endSecond, steps } = unplanned(server, loss, awaySeconds);
  return { steps: [announce(server), ...steps], endSecond };
}

export const evacuated = (server: string, loss: Loss): Drill => ({
  steps: [
    [-60, (state) => state.evacuate(server)],
    ...unplanned(server, loss).steps,
    [100, (state) => state.restore(server)],
  ],
  endSecond: 210,
});

const during = (act: (state: RackState) => void, ...before: Step[]): Drill => ({
  steps: [...before, [0, act]],
  endSecond: 55,
});

function killWithGateways(state: RackState): void {
  const hosts = new Map(networks.map((network) => [network, state.gatewayOf(network)]));
  vi.spyOn(state, 'gatewayOf').mockImplementation((network) => hosts.get(network));
  state.kill('langara');
}

/** Losses that clients notice. */
export const outages = {
  'a server loses power': during((state) => state.kill('langara')),
  'a server hangs': during((state) => state.hang('langara')),
  'a tunnel is cut': during((state) => state.faults.cutTunnels.add('abydos/orilla')),
  'the gateways stay on a server in planned work': during(killWithGateways, announce('langara')),
  'a second server dies with one in planned work': during((state) => {
    for (const server of ['langara', 'orilla']) state.hang(server);
  }, announce('langara')),
} satisfies Record<string, Drill>;

/** The sources that show an outage are read at least twice a minute. */
export const OUTAGE_OFFSETS = [1, 8, 14, 16, 23, 29];

/** When each outage notifies at these offsets if no finding waits for the read of a server. */
export const notifiedSeconds: Record<keyof typeof outages, readonly number[]> = {
  'a server loses power': [43.5, 52.5, 46.5, 44.5, 37.5, 31.5],
  'a server hangs': [43.5, 52.5, 30.5, 54, 47, 41],
  'a tunnel is cut': [44, 37, 31, 44, 37, 31],
  'the gateways stay on a server in planned work': [43.5, 36.5, 30.5, 44.5, 37.5, 31.5],
  'a second server dies with one in planned work': [43.5, 36.5, 30.5, 44.5, 37.5, 31.5],
};
