import { findingKey } from '../../checks/framework/finding.ts';
import { uniqueBy } from '../../engine/lists.ts';
import { isInForce } from '../../verdict/silences/acceptances/acceptance.ts';
import { readAcceptances } from '../../verdict/silences/acceptances/files.ts';
import { readSeenFaults, type SeenFault } from '../../verdict/silences/acceptances/seen-faults.ts';
import type { WorkScope } from '../../verdict/silences/planned-work/work.ts';

/** The processes of one configuration. */
export interface Installation {
  readonly configFile: string;
  /** One for each process: `serve --source` has its own. */
  readonly stateFiles: readonly string[];
  /** The configured sources. */
  readonly sources: readonly string[];
}

export interface RecentFaults {
  /** The faults of the last day that running processes have seen. Those that still last come first. */
  readonly seen: readonly SeenFault[];
  /** The same, followed by those that only stopped processes have seen. */
  readonly known: readonly SeenFault[];
  /** The servers and instances of the last read. */
  readonly scopes: readonly WorkScope[];
  /** Why a fault that is not in `seen` may exist anyway. Undefined if it does not. */
  readonly gap: string | undefined;
  readonly isRunning: boolean;
}

export function readRecentFaults({ sources, stateFiles }: Installation): RecentFaults {
  const files = stateFiles.flatMap((file) => readSeenFaults(file, Date.now()) ?? []);
  const running = files.filter((file) => file.process);
  const seen = uniqueBy(running.flatMap(({ faults }) => faults).toSorted(currentCausesFirst), findingKey);
  const known = uniqueBy([...seen, ...files.flatMap(({ faults }) => faults)], findingKey);
  const scopes = files.flatMap((file) => file.scopes ?? []);
  if (running.length === 0)
    return { seen, known, scopes, isRunning: false, gap: `no running rackwatch uses ${stateFiles[0]}` };
  const unread = sources.filter((source) => !running.some(({ completeSources }) => completeSources.includes(source)));
  const gap =
    unread.length === 0 ? undefined : `the running rackwatch does not know all faults of ${unread.join(', ')}`;
  return { seen, known, scopes, gap, isRunning: true };
}

const currentCausesFirst = (a: SeenFault, b: SeenFault): number =>
  Number(a.endedMs !== undefined) - Number(b.endedMs !== undefined) ||
  Number(a.cause !== undefined) - Number(b.cause !== undefined);

/** The acceptances in force, with the display name of their fault if it is known. */
export function readNamedAcceptances({ stateFiles }: Installation, known: readonly SeenFault[]) {
  const names = new Map(known.map((fault) => [findingKey(fault), fault.name]));
  const all = stateFiles.flatMap((file) => [...readAcceptances(file).values()]);
  return uniqueBy(
    all.filter((acceptance) => isInForce(acceptance, Date.now())),
    findingKey,
  ).map((acceptance) => ({
    ...acceptance,
    name: names.get(findingKey(acceptance)) ?? acceptance.thing,
  }));
}
