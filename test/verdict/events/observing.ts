import { toEventsResponse } from '../../../src/http/responses/events.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { renderAt } from '../../ui/render.ts';
import { start, viewsOf } from '../assessing.ts';

export const START_MS = Date.parse('2026-12-27T04:29:00Z');

/** A `serve` with a state file, whose reads are a minute apart. */
export function observe(startMs = START_MS) {
  const stateFile = temporaryFile('state.json');
  let [evaluator, nowMs] = [start(stateFile), startMs];
  return {
    stateFile,
    read(observed: ObservedCluster, minutes = 1) {
      nowMs += 60_000 * minutes;
      const evaluation = evaluator.update(viewsOf(structuredClone(observed)), nowMs);
      return {
        ...evaluation,
        ...toEventsResponse(evaluator.records.latest),
        findings: findingsOf(evaluation.verdict),
        page: (url: string) =>
          renderAt(url, observed, { ...evaluation, events: evaluator.records.latest?.events ?? [] }),
      };
    },
    stepClock(stepMs: number) {
      nowMs += stepMs;
      evaluator.followClock(stepMs);
    },
    async restart() {
      await evaluator.close();
      evaluator = start(stateFile);
    },
  };
}

/** A failed operation of the instance p/web on the member a. */
export const failure = (description: string, error: string, more: object = {}) => ({
  ...{ id: error, at: START_MS, description, error, location: 'a' },
  ...{ entity: { kind: 'instances', project: 'p', name: 'web' }, ...more },
});
