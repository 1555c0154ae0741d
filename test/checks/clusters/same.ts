import type { ObservedCluster } from '../../insights/targets.ts';
import { createCluster, faults, observe } from './cluster.ts';
import { type Fault, pick } from './dice.ts';
import { instanceNames, memberNames } from './members.ts';
import { anyKind, assess, findingsOf, type Property } from './properties.ts';
import { routerNames } from './routing.ts';
import { switchNames } from './switches.ts';

/** Names that are prefixes of each other. */
const newNames = new Map(
  [memberNames, instanceNames, routerNames, switchNames].flatMap((names, kind) =>
    names.map((name, i) => [name as string, `${'msrw'[kind]}1${'0'.repeat(i)}`] as const),
  ),
);

const rename = (text: string): string => text.replace(/\b[a-z]+\b/g, (word) => newNames.get(word) ?? word);

/** Applies a function to all strings, or to all lists, of the facts. */
function change(value: unknown, key: string, how: { text?: typeof rename; list?: typeof reverse }): unknown {
  const { list = (all) => all, text = (value) => value } = how;
  if (typeof value === 'string') return text(value);
  if (Array.isArray(value)) return list(value, key).map((item) => change(item, key, how));
  if (value instanceof Map)
    return new Map(list([...value], key).map(([name, item]) => [change(name, key, how), change(item, key, how)]));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, change(item, name, how)]));
}

/** Lists whose order is a priority. */
const ordered = new Set(['candidates', 'checks']);

const reverse = <T>(list: readonly T[], key: string): readonly T[] => (ordered.has(key) ? list : list.toReversed());

const anyFault: Fault<ReturnType<typeof createCluster>> = (cluster, dice) =>
  pick(dice, Object.values(faults))?.(cluster, dice);

/** Findings must not change, except for names, after an irrelevant change. */
const isSame =
  (
    alter: (observed: ObservedCluster) => ObservedCluster,
    translate: (key: string) => string = (key) => key,
  ): Property =>
  (value) => {
    const dice = anyKind(value);
    const cluster = createCluster(dice);
    anyFault(cluster, dice);
    const observed = observe(cluster);
    const keysOf = (of: ObservedCluster) =>
      findingsOf(assess(of)).map(
        ({ cause, key, state }) => `${key} is ${state}${cause ? ` because of ${cause.thing}` : ''}`,
      );
    const before = keysOf(observed).map((text) => translate(text));
    const after = keysOf(alter(observed));
    return [
      ...before.filter((text) => !after.includes(text)).map((text) => `no more: ${text}`),
      ...after.filter((text) => !before.includes(text)).map((text) => `new: ${text}`),
    ];
  };

/** A server that is not a member, and a switch without connection to the cluster. */
const addHealthy = (observed: ObservedCluster): ObservedCluster => {
  const powerSupplies = ['1', '2'].map((id) => ({ id, name: `PS${id}`, isPresent: true, hasFailed: false }));
  const server = {
    member: 'workshop',
    address: 'bmc-of-workshop',
    reachable: true,
    powerOn: true,
    worstSensorState: 'ok',
    powerSupplies,
    chassisFaults: [],
    redundancies: [],
    fans: [],
    components: [],
  };
  const components = [{ kind: 'supply', name: 'PS1', health: 'ok' }];
  return {
    ...observed,
    bmc: [...(observed['bmc'] ?? []), { target: 'workshop', facts: server }],
    switch: [
      ...(observed['switch'] ?? []),
      { target: 'bench', facts: { components, ports: [], neighbors: [], lagPorts: [] } },
    ],
  };
};

export const sameFindings: Readonly<Record<string, Property>> = {
  'other names': isSame((observed) => change(observed, '', { text: rename }) as ObservedCluster, rename),
  'another order': isSame((observed) => change(observed, '', { list: reverse }) as ObservedCluster),
  'another server and switch, both healthy': isSame(addHealthy),
};
