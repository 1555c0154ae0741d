import { test } from 'vitest';
import { alerts, listShipped, ruleTests } from '../../alerts/shipped.ts';
import { expectCasesToPass } from '../../alerts/with-promtool.ts';
import { describeLab } from '../../support/labs/lab.ts';
import type { Selection } from '../../support/labs/sample.ts';
import { endedSeries, singleReading } from './ended-series.ts';
import { outages } from './outage.ts';
import { replay } from './replays.ts';
import { atAllIntervals } from './scrape-intervals.ts';

const testFiles = listShipped('tests', '.yml');
/** Those with PromQL. finding-rules.test.ts disturbs the scrapes of the other alerts. */
const ruleFiles = [
  ...new Set(alerts.filter(({ alert }) => ruleTests.some(({ name }) => name === alert)).map(({ file }) => file)),
];
const inBothVariants = ruleFiles.flatMap((file) => [[file, false] as const, [file, true] as const]);

export function testDisturbedScrapes(select: Selection): void {
  describeLab('promtool', () => {
    test.each(select(testFiles))(
      '%s pass with several clusters, lost scrapes, a restart, and things that differ in one label',
      async (file) => expectCasesToPass(await replay(file)),
    );

    test.each(
      select(testFiles)
        .map((file) => [file, atAllIntervals(file)] as const)
        .filter(([, text]) => text),
    )('critical alerts of %s fire at any scrape interval up to two minutes', (_, text = '') => expectCasesToPass(text));

    test.each(select(inBothVariants))(
      'no alert of %s fires for a series that ended after two scrapes, even if later scrapes fail: %s',
      (file, thenLost) => expectCasesToPass(endedSeries(file, thenLost)),
    );

    test.each(select(ruleFiles))('no alert of %s fires for a single reading if scraped every two minutes', (file) =>
      expectCasesToPass(singleReading(file)),
    );

    test.each(select(inBothVariants))(
      'alerts of %s fire while rackwatch is down, and end if their cluster is renamed: %s',
      (file, isRenamed) => expectCasesToPass(outages(file, isRenamed)),
    );
  });
}
