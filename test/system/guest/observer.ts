import { expect } from 'vitest';
import type { FindingResponse, VerdictResponse } from '../../../src/http/responses/verdict.ts';
import { SCRAPE_TIMEOUT_SECONDS } from '../../support/labs/guest.ts';
import { until } from '../../support/labs/lab.ts';
import type { Page } from '../../support/labs/page.ts';
import type { Rackwatch } from '../../support/labs/rackwatch.ts';

export interface Observation {
  readonly page: Page;
  readonly verdict: VerdictResponse;
  /** The findings that change the state. */
  readonly findings: readonly FindingResponse[];
  /** `CHECK THING` of the findings that no other one explains, sorted. */
  readonly causes: readonly string[];
}

/** The pause leaves the guests time for their heartbeats. */
export const slowWaiting = { timeoutMs: 480_000, everyMs: 10_000 } as const;

async function observe(rackwatch: Rackwatch): Promise<Observation> {
  const page = await rackwatch.scrape({ timeoutSeconds: SCRAPE_TIMEOUT_SECONDS });
  const verdict = await rackwatch.verdict();
  const findings = verdict.parts.flatMap((part) => part.findings).filter(({ state }) => state !== 'info');
  const causes = findings.flatMap(({ cause, key }) => (cause ? [] : [key])).sort();
  return { page, verdict, findings, causes };
}

/** Scrapes until the assertions hold. The error of a timeout has the last verdict and the last failed assertion. */
export async function waitFor(rackwatch: Rackwatch, assert: (observation: Observation) => void): Promise<Observation> {
  let sentence = 'no scrape has succeeded';
  const check = async () => {
    const observation = await observe(rackwatch);
    sentence = observation.verdict.sentence;
    assert(observation);
    return observation;
  };
  try {
    return await until(check, { what: 'the expected state', ...slowWaiting });
  } catch (error) {
    throw new Error(`${(error as Error).message}. ${sentence}`, { cause: (error as Error).cause });
  }
}

export const waitForOk = (rackwatch: Rackwatch): Promise<Observation> =>
  waitFor(rackwatch, ({ findings, verdict }) => {
    expect(findings).toEqual([]);
    expect(verdict.state).toBe('ok');
  });
