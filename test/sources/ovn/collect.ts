import pino from 'pino';
import { expect } from 'vitest';
import { systemClock } from '../../../src/engine/clock.ts';
import { runCycle } from '../../../src/engine/cycle.ts';
import { createMemory, type Memory } from '../../../src/engine/memory.ts';
import { expose } from '../../../src/engine/text/exposition.ts';
import type { OvnClient } from '../../../src/sources/ovn/client.ts';
import type { OvnFacts } from '../../../src/sources/ovn/facts.ts';
import { ovn } from '../../../src/sources/ovn/index.ts';
import type { Rows } from './replicas.ts';

type Members = ReadonlyMap<string, string>;

const noMembers: Members = new Map();

const memories = new WeakMap<OvnClient, Memory>();

/**
 * Runs a collector, and checks that it succeeds without duplicate series.
 * @param members members of LXD by chassis or host name
 */
export async function collect(name: string, client: OvnClient, members = noMembers, clock = systemClock) {
  const { facts, lines, outcome } = await collectPartly(name, client, members, clock);
  const { collector, failure, duplicates } = outcome ?? {};
  expect({ collector, failure, duplicates }).toEqual({ collector: name, failure: undefined, duplicates: 0 });
  return { lines, facts };
}

/** Runs a collector that may fail or lack some data, and also returns its outcome. */
export async function collectPartly(name: string, client: OvnClient, members = noMembers, clock = systemClock) {
  const memory = memories.get(client) ?? createMemory();
  memories.set(client, memory);
  const snapshot = await runCycle({
    memory,
    source: { name: 'ovn', collectors: ovn.collectors.filter((collector) => collector.name === name) },
    spec: { name: 'ovn', client },
    settings: { members, timeout: 10_000 },
    log: pino({ enabled: false }),
    clock,
  });
  const lines = Buffer.concat(expose(snapshot.texts)).toString().split('\n');
  return {
    lines: lines.filter((line) => line !== '' && !line.startsWith('#')),
    facts: snapshot.facts as Partial<OvnFacts>,
    outcome: snapshot.outcomes[0],
  };
}

/** Values in the wire format of OVSDB. */
export const set = (...uuids: string[]) => ['set', uuids.map((uuid) => ['uuid', uuid])];
export const uuid = (text: string) => ['uuid', text];
export const map = (pairs: Record<string, string>) => ['map', Object.entries(pairs)];

export const chassis: Rows = {
  Chassis: {
    c1: { name: 'sys-1', hostname: 'abydos.example.net', encaps: set('e1', 'e2') },
    c2: { name: 'sys-2', hostname: 'langara', encaps: uuid('e3') },
  },
  Encap: {
    e1: { type: 'geneve', ip: '10.0.0.11' },
    e2: { type: 'vxlan', ip: '10.0.0.11' },
    e3: { type: 'geneve', ip: '10.0.0.12' },
  },
};
