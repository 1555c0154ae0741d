import { clusterParts } from '../engine/cluster-part.ts';
import { instances, members, osds } from './rack.ts';
import type { RackState } from './state.ts';
import { dailyFactor, fractionOf } from './wave.ts';

const MINUTE_MS = 60_000;
const DAY_MINUTES = 1440;

interface PastFault {
  readonly check: string;
  readonly thing: string;
  readonly cause: string;
  readonly worstEffect?: string;
  readonly state: 'degraded' | 'broken';
  readonly part: string;
  readonly minutesAgo: number;
  readonly minutes: number;
  /** The values that are missing meanwhile: the start of the names of their measures, and their id. */
  readonly gap?: readonly [measures: string, id: string];
}

function listFaults(): readonly PastFault[] {
  const osd = osds[5] as (typeof osds)[number];
  return [
    {
      ...{
        check: 'OvnGatewayUnbound',
        thing: 'gateway.lxd-net9',
        cause: 'games/games has no gateway',
        state: 'broken',
      },
      ...{ part: 'network', minutesAgo: 158, minutes: 0.75 },
    },
    {
      ...{
        check: 'CephOsdDown',
        thing: `osd.${osd.id}`,
        cause: `osd.${osd.id} of ${osd.member} is down`,
        state: 'degraded',
      },
      ...{ part: 'storage', minutesAgo: 432, minutes: 47, gap: ['osd', String(osd.id)] },
    },
    {
      ...{ check: 'BgpTransitSessionDown', thing: 'session.frr2.default.192.0.2.1', state: 'degraded' },
      ...{ cause: 'frr2 has no session with core1 IPv4', part: 'routing', minutesAgo: 905, minutes: 2 },
    },
  ];
}

/** The rolling reboot from which the servers have their uptimes. */
const listReboots = (state: RackState) =>
  members.slice(0, 12).map(({ name }) => ({
    check: 'MemberInMaintenance',
    thing: `server.${name}`,
    cause: `${name} is evacuated`,
    worstEffect: `${instances.filter(({ home, pinned }) => pinned && home === name).length} instances are stopped`,
    state: 'degraded' as const,
    isMaintenance: true,
    size: 1,
    fromMs: state.bootedAt(name) - 9 * MINUTE_MS,
    toMs: state.bootedAt(name) + Math.round(5 + 4 * fractionOf(name)) * MINUTE_MS,
  }));

function simulateHistory(state: RackState, faults: readonly PastFault[]) {
  const atMs = state.clock.now();
  const dated = faults.toReversed().map(({ gap: _, minutes, minutesAgo, ...fault }) => {
    const fromMs = atMs - minutesAgo * MINUTE_MS;
    return { ...fault, isMaintenance: false, size: 1, fromMs, toMs: fromMs + minutes * MINUTE_MS };
  });
  const spansOf = (scope: string) => [
    { state: 'ok' as const, fromMs: atMs - DAY_MINUTES * MINUTE_MS },
    ...dated
      .filter(({ part }) => scope === 'cluster' || scope === part)
      .flatMap((fault) => [
        { state: fault.state, fromMs: fault.fromMs },
        { state: 'ok' as const, fromMs: fault.toMs },
      ]),
  ];
  const spans = Object.fromEntries(['cluster', ...clusterParts].map((scope) => [scope, spansOf(scope)]));
  return { atMs, entries: [...dated, ...listReboots(state)], spans };
}

/** How far a value follows the load of the cluster, by the end of the name of its measure. */
const sensitivities: readonly (readonly [RegExp, number])[] = [
  [/(Used|Stored|Sessions|Routes)$/, 0],
  [/Memory$/, 0.07],
  [/(Temperature|Fans)$/, 0.12],
  [/Power$/, 0.2],
  [/Latency$/, 0.5],
];

/** Smooth noise around 0 for each minute. Series use different parts of it. */
const NOISE_MINUTES = 4 * DAY_MINUTES;
function createNoise(): Float32Array {
  const layer = (minute: number, period: number) => {
    const [step, share] = [Math.floor(minute / period), (minute % period) / period];
    return (1 - share) * fractionOf(`${period}/${step}`) + share * fractionOf(`${period}/${step + 1}`) - 0.5;
  };
  return Float32Array.from(
    { length: NOISE_MINUTES },
    (_, i) => 0.2 * layer(i, 1) + 0.35 * layer(i, 4) + 0.35 * layer(i, 23),
  );
}

/** Invents the last day of the simulated cluster: values that lead to the current ones, and a few faults. */
export function simulatePast(state: RackState) {
  const [faults, noise, nowMs] = [listFaults(), createNoise(), state.clock.now()];
  const daily = Float32Array.from({ length: DAY_MINUTES }, (_, i) =>
    dailyFactor(nowMs - (DAY_MINUTES - 1 - i) * MINUTE_MS),
  );
  /** One value per minute, oldest first. */
  const valuesOf = (measure: string, id: string, current: number): Float32Array => {
    const sensitivity = sensitivities.find(([pattern]) => pattern.test(measure))?.[1] ?? 1;
    const offset = Math.floor(fractionOf(`${measure}/${id}`) * (NOISE_MINUTES - DAY_MINUTES));
    const growth = /(Used|Stored)$/.test(measure) ? 0.004 / DAY_MINUTES : 0;
    const shape = daily.map(
      (factor, i) => (1 + growth * i) * (1 + sensitivity * (factor * (1 + (noise[offset + i] ?? 0)) - 1)),
    );
    const scale = current / (shape.at(-1) ?? 1);
    const values = shape.map((factor) => factor * scale);
    for (const { gap, minutes, minutesAgo } of faults)
      if (gap?.[1] === id && measure.startsWith(gap[0])) values.fill(Number.NaN, -minutesAgo, minutes - minutesAgo);
    return values;
  };
  return { valuesOf, history: () => simulateHistory(state, faults) };
}
