import { expect, test } from 'vitest';
import { releasesWith } from './releases.ts';
import { listAnnounced, listSilentlyRemoved } from './upgrade-steps.ts';

test('only code in the upgrade steps of newer releases announces a break', () => {
  const changelog = [
    ...['# Changelog', '## [Unreleased]', '### Upgrade', '1. Replace `a_total` and b_total.', '### Fixed', '- `c`'],
    ...['## [1.1.0]', '### Upgrade', '| `d` | `rules --set` |', '## [1.0.0]', '### Upgrade', '`e`'],
  ].join('\n');
  expect([...listAnnounced(changelog, '1.0.0')]).toEqual(['a_total', 'd', 'rules --set']);
  expect(() => listAnnounced(changelog, '0.1.0')).toThrow('lacks 0.1.0');
});

test('a removed name that the changelog lacks is reported', () => {
  expect(listSilentlyRemoved(['kept', 'removed'], ['kept', 'added'])).toEqual(['removed']);
});

test('a missing recording fails its tests, instead of leaving them out', () => {
  expect(() => releasesWith('state/no-such')).toThrow('no release has state/no-such');
  expect(() => listSilentlyRemoved([], [])).toThrow('empty');
});
