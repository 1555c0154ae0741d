import { expect, test } from 'vitest';
import type { CheckInput } from '../../../src/checks/framework/check.ts';
import type { DatedFinding } from '../../../src/checks/framework/finding.ts';
import { createLimits } from '../../../src/checks/framework/limits.ts';
import { faults } from '../../../src/checks/index.ts';
import { describeDelay } from '../../../src/cli/alerts/delays.ts';
import { thingOf } from '../../../src/model/things.ts';
import { type ActiveAlerts, listExposed, nextActiveAlerts } from '../../../src/verdict/alerts/lifecycle.ts';
import { justStarted } from '../../../src/verdict/startup.ts';
import { secondsOf } from '../../alerts/shipped.ts';

/** The second in which rackwatch exposes the series of a finding that began at 0. */
function findExposure(fields: Partial<DatedFinding>, limits: CheckInput['limits']): number {
  const subject = thingOf('instance', 'default', 'c1');
  const finding = { key: 'a', name: 'c1', subject, thing: subject.id, state: 'broken', sinceMs: 0, ...fields };
  const input: Partial<CheckInput> = {
    facts: { of: () => [], reachability: () => [] },
    limits,
    targets: [],
    rows: [],
    missingRoutes: [],
  };
  let alerts: ActiveAlerts = new Map();
  for (let seconds = 0; seconds < 600; seconds += 10) {
    alerts = nextActiveAlerts(alerts, {
      input: { ...input, nowMs: 1000 * seconds } as CheckInput,
      findings: [finding as DatedFinding],
      elapsedMs: 10_000,
      startup: justStarted,
      outageSeverityByFinding: new Map(),
    }).active;
    if (listExposed(alerts).some(({ fault }) => fault.name === fields.check)) return seconds;
  }
  return Number.NaN;
}

const stop = { check: 'InstanceStopUnexplained', isOutOfService: true, mayBeRequested: true } as const;

test.each<[Partial<DatedFinding>, string | undefined]>([
  [{ check: 'InstanceMemoryExhausted', wait: { afterMs: 180_000, state: 'info' } }, undefined],
  [{ check: 'InstanceMemoryExhausted', wait: { afterMs: 180_000, state: 'info' } }, '1m'],
  [{ ...stop, wait: { afterMs: 240_000, state: 'info' } }, undefined],
  [{ ...stop, wait: { afterMs: 240_000, state: 'info' } }, '2m'],
])('the longest delay in the text is the real one for %j with the delay %s', (fields, ownDelay) => {
  const [fault] = faults.filter(({ name }) => name === fields.check);
  if (!fault) throw new Error('no such fault');
  const limits = createLimits({ [`${fault.name}.for`]: ownDelay });
  const ruleDelay = ownDelay ?? fault.alert.for?.[0] ?? '';
  const durations = describeDelay(fault, ruleDelay, limits).match(/\d\w+/g) ?? [];
  const longest = Math.max(
    ...durations.map((text) => (text.match(/\d+\D/g) ?? []).reduce((sum, one) => sum + secondsOf(one), 0)),
  );
  expect(longest).toBe(findExposure(fields, limits) + secondsOf(ruleDelay));
});
