import pino, { type Logger } from 'pino';
import { defaultLimits } from '../../src/checks/framework/limits.ts';
import { expectationsConfig } from '../../src/config/expectations.ts';
import type { TargetView } from '../../src/engine/target.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { Evaluator } from '../../src/verdict/evaluator.ts';
import type { Verdict } from '../../src/verdict/incidents/verdict.ts';
import type { EvaluatorSettings } from '../../src/verdict/settings.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { temporaryFile } from '../support/temporary.ts';

/** The evaluator of a `serve` that has just started. It only writes to a file that the test names, which saves time. */
export const start = (
  stateFile?: string,
  log: Logger = pino({ level: 'silent' }),
  sourceNames: readonly string[] = [],
  limits = defaultLimits,
  clusterValues?: EvaluatorSettings['clusterValues'],
  writesStateFile = stateFile !== undefined,
): Evaluator =>
  new Evaluator(
    {
      insights: insights.map((insight) => ({ insight, config: insight.configSchema?.parse({}) ?? {} })),
      expectations: expectationsConfig.parse({ state_file: stateFile ?? temporaryFile('state.json') }),
      limits,
      clusterValues,
      notMonitored: [],
      digests: Object.fromEntries(sourceNames.map((name) => [name, ''])),
      profiles: new Map(sources.map(({ name, profile }) => [name, profile])),
    } as EvaluatorSettings,
    { log, writesStateFile },
  );

/** The evaluator of a process that only reads the state. */
export const startReader = (stateFile: string): Evaluator =>
  start(stateFile, undefined, [], undefined, undefined, false);

/** Targets as the program has them after a cycle. Before the first one they are pending. */
export const viewsOf = (observed: ObservedCluster, awaitsFirstRead = false): TargetView[] =>
  Object.entries(observed).flatMap(([source, all]) =>
    all.map(({ facts, target = source, up = true }) => {
      const read = { lastCycle: { outcomes: [] }, ageSeconds: 0, ...(up ? { snapshot: { facts } } : {}) };
      const view = {
        source,
        target,
        up: up && !awaitsFirstRead,
        maxAgeMs: 180_000,
        errorCounts: new Map(),
        ...(awaitsFirstRead ? {} : read),
      };
      return view as unknown as TargetView;
    }),
  );

/** Returns a function that lets minutes or other steps pass, with a read of the cluster in each, and returns the last verdict. */
export function watch(evaluator = start(), defaultStepMs = 60_000) {
  let nowMs = 0;
  const read = (observed: ObservedCluster, stepMs: number) => {
    nowMs += stepMs;
    return evaluator.update(viewsOf(structuredClone(observed)), nowMs).verdict;
  };
  return (observed: ObservedCluster, steps = 1, stepMs = defaultStepMs): Verdict => {
    for (let step = 1; step < steps; step++) read(observed, stepMs);
    return read(observed, stepMs);
  };
}
