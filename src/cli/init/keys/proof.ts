import { enumerate } from '../../../checks/framework/finding.ts';
import type { Config } from '../../../config/schema.ts';
import { unique } from '../../../engine/lists.ts';
import { listInternetResults } from '../../../model/probes/internet.ts';
import { printable } from '../../printable.ts';
import type { Lookups } from '../lookups.ts';
import { Progress } from '../progress.ts';
import { listSharing } from './connections.ts';

/** Reads each source that has the new key, as `serve` would. @returns the result for the user */
export async function proveSources(config: Config, lookups: Lookups): Promise<readonly string[]> {
  const names = unique(listSharing(config).map(({ source }) => source));
  const listProblems = async (name: string): Promise<readonly string[]> => {
    const { facts, unread } = await lookups.readSources({ [name]: config.sources[name] ?? {} });
    // The summary names the members that don't answer.
    const failed = unread.filter(({ isTarget, name: target }) => isTarget || target === undefined);
    const obstacles = (facts ? listInternetResults(facts) : []).flatMap(({ instance, obstacle }) =>
      obstacle ? { name: instance, reason: obstacle.reason } : [],
    );
    return [...failed, ...obstacles].map(
      ({ name: target = 'the source', reason }) => `! ${name}: ${target} was not read with the new key: ${reason}`,
    );
  };
  const problems = await new Progress().watch('the configured sources', Promise.all(names.map(listProblems)));
  const working = names.filter((_, index) => problems[index]?.length === 0);
  const success = working.length > 0 ? [`✓ The new key works for ${enumerate(working)}.`] : [];
  return [...success, ...problems.flat()].map(printable);
}
