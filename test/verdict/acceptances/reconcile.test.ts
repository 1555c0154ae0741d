import { expect, test } from 'vitest';
import type { WatchedTarget } from '../../../src/checks/framework/check.ts';
import { type DatedFinding, findingKey } from '../../../src/checks/framework/finding.ts';
import { type Acceptance, covers } from '../../../src/verdict/silences/acceptances/acceptance.ts';
import { toAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import { reconcileAcceptances } from '../../../src/verdict/silences/acceptances/reconcile.ts';
import { findingAbout } from '../../checks/findings.ts';
import { fakeProfile } from '../../support/fakes/profile.ts';

const former = { check: 'Hot', thing: 'shared' };

const fault = (thing: string, more: Partial<DatedFinding> = {}): DatedFinding =>
  findingAbout('Hot', thing, { name: `name of ${thing}`, ...more });
const renamed = (thing: string, more: Partial<DatedFinding> = {}) => fault(thing, { formerId: former, ...more });

const target = (name: string, more: Partial<WatchedTarget> = {}): WatchedTarget => ({
  ...{ source: 'box', target: name, profile: fakeProfile, up: true, lacksRecentRead: false, failed: [], partial: [] },
  ...{ timedOut: [], refused: [], denied: [], ageSeconds: 0, maxAgeMs: 180_000, watchedMs: 0 },
  ...more,
});
const pending = { up: false, lacksRecentRead: true };

/** Returns a function that evaluates findings like a scrape, and returns the accepted things. */
function stored(...acceptances: readonly Omit<Acceptance, 'untilMs'>[]) {
  const lines = { entries: acceptances.map((entry) => ({ ...entry, untilMs: 1000 })), scopes: [] as Acceptance[] };
  let previousFindings: readonly DatedFinding[] = [];
  return (findings: readonly DatedFinding[], targets = [target('a')]) => {
    const added = reconcileAcceptances(toAcceptances(lines), { findings, previousFindings, targets, nowMs: 0 });
    lines.entries.push(...added.entries);
    lines.scopes.push(...added.scopes);
    previousFindings = findings;
    const list = toAcceptances(lines);
    expect(reconcileAcceptances(list, { findings, previousFindings, targets, nowMs: 0 })).toEqual({
      entries: [],
      scopes: [],
    });
    return findings.flatMap((finding) => {
      const acceptance = list.get(findingKey(finding));
      return acceptance && covers(acceptance, finding, 0) ? finding.thing : [];
    });
  };
}

test('covers the items that are first seen, and no further ones', () => {
  const scrape = stored({ check: 'Hot', thing: 'x', state: 'degraded' });
  const withItems = (...items: readonly string[]) => scrape([fault('x', { items })]).length === 1;
  expect([withItems('/', '/var'), withItems('/var'), withItems('/var', '/srv'), withItems('/')]).toEqual([
    ...[true, true, false, true],
  ]);
});

test('does not take the state of an unconfirmed fault', () => {
  const scrape = stored({ check: 'Hot', thing: 'x' });
  scrape([fault('x', { state: 'info', isUnconfirmed: true })]);
  expect([scrape([fault('x')]), scrape([fault('x', { state: 'broken' })])]).toEqual([['x'], []]);
});

test('a display name takes effect when its fault appears, and means no other thing afterwards', () => {
  const scrape = stored({ check: 'Hot', thing: 'NAME of x' });
  expect(scrape([fault('y')])).toEqual([]);
  expect(scrape([fault('x'), fault('y')])).toEqual(['x']);
  expect(scrape([fault('z', { name: 'name of x' })])).toEqual([]);
});

test('an ambiguous display name covers nothing, even when one of its faults is left', () => {
  const scrape = stored({ check: 'Hot', thing: 'twin' });
  const twins = ['x', 'y'].map((thing) => fault(thing, { name: 'twin' }));
  expect([scrape(twins), scrape(twins.slice(1))]).toEqual([[], []]);
});

test('a former id is carried over once, and then covers nothing itself', () => {
  const scrape = stored(former);
  expect(scrape([renamed('x'), renamed('y'), fault('z')])).toEqual(['x', 'y']);
  expect(scrape([renamed('x'), renamed('later'), fault('shared')])).toEqual(['x']);
});

test('a former id stays in force for a finding that still has it', () => {
  const scrape = stored(former);
  expect(scrape([fault('shared'), renamed('x')])).toEqual(['shared', 'x']);
  expect(scrape([fault('shared'), renamed('later')])).toEqual(['shared']);
});

test('a former id covers no worse state, and does not replace the acceptance of the new id', () => {
  const scrape = stored({ ...former, state: 'degraded' }, { check: 'Hot', thing: 'y', state: 'broken' });
  expect(scrape(['x', 'y'].map((thing) => renamed(thing, { state: 'broken' })))).toEqual(['y']);
});

test('a former id waits for the first read of a target, and of its collector', () => {
  const scrape = stored(former);
  scrape([], [target('a', pending)]);
  scrape([], [target('a', { up: false })]);
  scrape([], [target('a', { failed: ['sensors'] })]);
  expect(scrape([renamed('x')])).toEqual(['x']);
});

test('a former id waits for a target that another one discovers', () => {
  const scrape = stored(former);
  scrape([], [target('discovery', pending)]);
  scrape([], [target('discovery'), target('a', pending)]);
  expect(scrape([renamed('x')], [target('discovery'), target('a')])).toEqual(['x']);
});

test('a fault that begins after the first read of its target is not covered, although another target is unread', () => {
  const scrape = stored(former);
  const dead = target('b', { up: false });
  scrape([], [target('a'), dead]);
  expect(scrape([renamed('x')], [target('a'), dead])).toEqual([]);
  expect(scrape([renamed('x')], [target('a'), target('b')])).toEqual([]);
});

test('a restart does not repeat the first read', () => {
  const scrape = stored(former);
  scrape([], [target('a'), target('b', { up: false })]);
  scrape([], [target('a', pending), target('b', pending)]);
  expect(scrape([renamed('x')], [target('a'), target('b', { up: false })])).toEqual([]);
});
