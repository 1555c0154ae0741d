import pino from 'pino';
import { systemClock } from '../../../../src/engine/clock.ts';
import { runCycle } from '../../../../src/engine/cycle.ts';
import { expose } from '../../../../src/engine/text/exposition.ts';
import { isAbsent } from '../../../../src/protocols/redfish/resource.ts';
import { bmc as source } from '../../../../src/sources/bmc/index.ts';
import type { RedfishFake } from '../../../support/fakes/bmc/redfish.ts';
import type { Tree } from './redfish-trees.ts';

/** Runs a complete cycle of the source. */
export async function collect({ bmc }: RedfishFake) {
  const snapshot = await runCycle({
    source,
    spec: {
      name: 'abydos',
      client: {
        member: 'abydos',
        address: '192.0.2.1',
        bmc,
        hasVendorLogin: () => false,
      },
    },
    settings: { timeout: 60_000 },
    log: pino({ level: 'silent' }),
    clock: systemClock,
  });
  const failures = snapshot.outcomes.flatMap(({ failure }) => failure ?? []);
  return { failures, text: Buffer.concat(expose(snapshot.texts)).toString() };
}

/** Metrics of a BMC, and resources that could not be read. */
export async function read(fake: RedfishFake) {
  const { failures, text } = await collect(fake);
  const lines = text.split('\n').filter((line) => /^bmc_(?!clock|requests|retries|sessions)/.test(line));
  return { lines, failures: failures.map(({ message }) => message) };
}

/** All installed parts of a tree that have a status: the path of the resource, and the keys that lead to the part in it. */
export function partsOf(tree: Tree): { readonly path: string; readonly keys: readonly (string | number)[] }[] {
  const find = (path: string, value: unknown, keys: readonly (string | number)[]): ReturnType<typeof partsOf> => {
    if (typeof value !== 'object' || value === null) return [];
    const part = 'Status' in value && !isAbsent(value) ? [{ path, keys }] : [];
    return [...part, ...Object.entries(value).flatMap(([key, inner]) => find(path, inner, [...keys, key]))];
  };
  return Object.entries(tree).flatMap(([path, resource]) => find(path, resource, []));
}

export function withCritical(tree: Tree, path: string, keys: readonly (string | number)[]): Tree {
  const copy = structuredClone(tree);
  let part = copy[path] as Record<string | number, unknown>;
  for (const key of keys) part = part[key] as typeof part;
  part['Status'] = { State: 'Enabled', Health: 'Critical' };
  return copy;
}

export const isBad = (line: string): boolean =>
  /state="(critical|nonrecoverable)"\} 1$/.test(line) || /^bmc_psu_failed\{.*\} 1$/.test(line);
