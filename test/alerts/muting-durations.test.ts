import { describe, expect, test } from 'vitest';
import { buildCatalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';
import { endSecondsOf, keepSecondsOf, MAX_SCRAPE_SECONDS, RESEND_SECONDS, startSecondsOf } from './durations.ts';
import { type Alert, alerts, inhibitRules, type LabelSet, matches, readMatcher } from './shipped.ts';

const catalogue = buildCatalogue();
const seriesLabels = new Map(alerts.map((alert) => [alert, labelsOf(alert.expr, catalogue).labels]));

const hasLabel = (alert: Alert, label: string): boolean =>
  label in alert.labels || seriesLabels.get(alert)?.has(label) === true;

/** A label of the alert's series may have any value. */
function canMatch(matchers: readonly string[], alert: Alert): boolean {
  const fixed: LabelSet = { ...alert.labels, alertname: alert.alert };
  return matchers.every(
    (matcher) => matches(matcher, fixed) || seriesLabels.get(alert)?.has(readMatcher(matcher).label),
  );
}

const mutedBy = (source: Alert): readonly Alert[] =>
  inhibitRules
    .filter(({ source_matchers }) => canMatch(source_matchers, source))
    .flatMap(({ equal, target_matchers }) =>
      alerts.filter(
        (target) =>
          target !== source &&
          canMatch(target_matchers, target) &&
          equal.every((label) => label === 'cluster' || hasLabel(target, label)),
      ),
    );

/** RackwatchDown lasts as long as the outage, so it may only mute alerts that describe the same outage. */
const sources = alerts.filter((alert) => alert.alert !== 'RackwatchDown' && mutedBy(alert).length > 0);

test('the alerts that mute others are found', () => {
  expect(sources.length).toBeGreaterThan(25);
});

const alertNamed = (name: string) => alerts.find(({ alert }) => alert === name) as Alert;

test('RackwatchDown mutes no alert about the cluster, whose end would not be sent', () => {
  const names = mutedBy(alertNamed('RackwatchDown')).map(({ alert }) => alert);
  expect(names).toEqual(['RackwatchScrapesFailing', 'RackwatchReplicaDown', 'AlertingInterrupted']);
});

test('MemberOffline starts no later than the alerts that it mutes', () => {
  const source = alertNamed('MemberOffline');
  const earlier = mutedBy(source).filter((target) => startSecondsOf(target) < startSecondsOf(source));
  expect(earlier.map(({ alert }) => alert)).toEqual([]);
});

/** MemberInMaintenance takes over from these when the member returns. */
const failures = ['MemberOffline', 'MemberHealedAway'];

test.each(failures)('%s ends as soon as other faults, and its successor mutes the same alerts', (name) => {
  expect(endSecondsOf(alertNamed(name))).toBe(endSecondsOf(alertNamed('CephOsdDown')));
  expect(mutedBy(alertNamed('MemberInMaintenance'))).toEqual(mutedBy(alertNamed(name)));
});

describe.each(sources.filter(({ alert }) => !failures.includes(alert)))('$alert', (source) => {
  const targets = mutedBy(source);

  test('ends at least one scrape after the alerts that it mutes, so that a repair raises no new alarm', () => {
    const minKeepSeconds = Math.max(...targets.map(endSecondsOf)) + MAX_SCRAPE_SECONDS;
    const last = targets.filter((target) => endSecondsOf(target) + MAX_SCRAPE_SECONDS === minKeepSeconds);
    expect(keepSecondsOf(source), last.map(({ alert }) => alert).join()).toBeGreaterThanOrEqual(minKeepSeconds);
  });

  test('ends while Prometheus still resends the end of the alerts that it mutes', () => {
    expect(endSecondsOf(source) - Math.min(...targets.map(keepSecondsOf))).toBeLessThan(RESEND_SECONDS);
  });
});
