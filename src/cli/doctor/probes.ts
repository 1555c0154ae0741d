import { describeUrlResult, listInternetResults } from '../../model/probes/internet.ts';
import type { ProbeCondition, ProbeInput } from '../../model/probes/probes.ts';
import { listProbes, listUnprobed, reasonOf } from '../../model/probes/probes.ts';
import { caveatOf, totalSeconds } from '../../sources/probes/facts.ts';

export interface ProbeReport {
  readonly name: string;
  readonly result: (typeof results)[ProbeCondition] | 'not_probed';
  /** The step that has failed. */
  readonly step: string | null;
  readonly reason: string | null;
  readonly took_seconds: number | null;
  /** The entry of `sources.probes.targets` that would test a published address. */
  readonly line_to_add: string | null;
}

const results = {
  passes: 'passes',
  fails: 'fails',
  unreached: 'not_reachable',
  idle: 'stopped',
  cutOff: 'unknown',
} as const;

export const reportProbes = (input: ProbeInput): readonly ProbeReport[] => [
  ...listProbes(input).map((probe) => ({
    name: probe.name,
    result: results[probe.condition],
    step: probe.failure?.step ?? null,
    reason: probe.failure ? reasonOf(probe) : (caveatOf(probe) ?? null),
    took_seconds: probe.failure ? null : Math.round(1000 * totalSeconds(probe)) / 1000,
    line_to_add: null,
  })),
  ...listInternetResults(input.facts).flatMap(({ instance, results }) =>
    results.map((result) => ({
      name: `${result.url} from ${instance}`,
      result: result.failure ? ('fails' as const) : ('passes' as const),
      step: result.failure ?? null,
      reason: describeUrlResult(result),
      took_seconds: null,
      line_to_add: null,
    })),
  ),
  ...listUnprobed(input).map(({ line = null, name, obstacle = null }) => ({
    name,
    result: 'not_probed' as const,
    step: null,
    reason: obstacle,
    took_seconds: null,
    line_to_add: line,
  })),
];

export const cellsOfProbe = ({
  line_to_add: line,
  name,
  reason,
  result,
  took_seconds: seconds,
}: ProbeReport): readonly string[] => [
  `  ${name}`,
  result.replace('not_reachable', 'not reachable from here').replace('_', ' '),
  `${reason ?? `${seconds?.toFixed(2)} s`}${line === null ? '' : `; add to targets: ${line}`}`,
];
