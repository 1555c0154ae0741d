import { describeUnmonitored, describeUrlResult } from '../../model/probes/internet.ts';
import { inWordsOf } from '../../report/words.ts';
import type { InternetResult } from '../../sources/probes/facts.ts';
import { type Status, stateColumn } from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';

function statusOf(result: InternetResult): Status {
  const reason = describeUnmonitored(result);
  if (reason !== undefined) return { look: 'off', word: `not monitored: ${reason}` };
  return result.failedRounds > 0 ? { look: 'broken', word: 'no internet' } : { look: 'ok', word: 'up' };
}

/** For the probes that run in instances. */
export const internetColumns = (page: Page): readonly Column<InternetResult>[] => [
  { title: 'Instance', value: ({ instance }) => inWordsOf(page, instance) },
  { ...stateColumn(statusOf), kind: 'prose' },
  {
    title: 'Last requests',
    kind: 'prose',
    value: ({ results }) => results.map((result) => `${result.url}: ${describeUrlResult(result)}`).join('; '),
  },
];
