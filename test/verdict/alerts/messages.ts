import { selectSeries } from '../../../src/verdict/alerts/series.ts';
import { prepareTexts } from '../../../src/verdict/alerts/texts.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { Evaluation } from '../../../src/verdict/records.ts';

/** What each alert of this result says if it fires. */
export function listMessages({ input, verdict }: Evaluation) {
  const describe = prepareTexts(verdict);
  return Array.from(selectSeries(findingsOf(verdict), input).values(), (series) => ({
    alert: series.fault.name,
    labels: series.labels,
    ...describe(series),
  }));
}
