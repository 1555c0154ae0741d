import { describeUnmonitored, describeUrlResult, isInternetFault } from '../../model/probes/internet.ts';
import { inWordsOf } from '../../report/words.ts';
import type { InternetResult } from '../../sources/probes/facts.ts';
import { lookOf } from '../../verdict/incidents/states/looks.ts';
import { findingsOf } from '../../verdict/incidents/verdict.ts';
import { type Status, stateColumn } from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';

function statusOf(page: Page, result: InternetResult): Status {
  const reason = describeUnmonitored(result);
  if (reason !== undefined) return { look: 'off', word: `not monitored: ${reason}` };
  const finding = findingsOf(page.verdict)
    .filter(isInternetFault)
    .find(({ name }) => name === result.instance);
  if (finding)
    return { look: lookOf(finding), word: finding.isUnconfirmed ? 'no answer, not confirmed yet' : 'no internet' };
  // Its instance has stopped since the last round, or the fault is switched off.
  return result.failedRounds > 0 ? { look: 'off', word: 'no answer' } : { look: 'ok', word: 'up' };
}

/** For the probes that run in instances. */
export const internetColumns = (page: Page): readonly Column<InternetResult>[] => [
  { title: 'Instance', value: ({ instance }) => inWordsOf(page, instance) },
  { ...stateColumn((result: InternetResult) => statusOf(page, result)), kind: 'prose' },
  {
    title: 'Last requests',
    kind: 'prose',
    value: ({ results }) => results.map((result) => `${result.url}: ${describeUrlResult(result)}`).join('; '),
  },
];
