import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { causedByAbsence, causedByWork } from '../../src/checks/storage/health-checks.ts';
import { readShipped } from './shipped.ts';

const releases = ['16.2.15', '18.2.7', '20.2.4'];
const names = releases.flatMap((release) =>
  readFileSync(new URL(`./ceph-health-checks/${release}.txt`, import.meta.url), 'utf8')
    .trim()
    .split('\n'),
);

/** Table of the runbook: check or pattern, and whether an absent member explains it. */
const rows = [
  ...readShipped('runbooks/CephHealthWarning.md').matchAll(/^\| `(.+?)` \| (.+?) \| (yes|no) \| .+ \|$/gm),
].map(([, check = '', , explained]) => ({
  check: check.replaceAll('\\|', '|'),
  isExplained: explained === 'yes',
}));

test('an absent member mutes the checks that it explains according to the runbook', () => {
  const isMutable = (check: string) => causedByAbsence.matches(check) || causedByWork.matches(check);
  const rowOf = (name: string) => rows.find(({ check }) => new RegExp(`^(?:${check})$`).test(name));
  const checkNames = [...names, ...rows.map(({ check }) => check).filter((check) => /^[A-Z_]+$/.test(check))];
  expect(checkNames.filter((name) => isMutable(name) !== (rowOf(name)?.isExplained ?? false))).toEqual([]);
});

test.each([
  ['OSD_RACK_DOWN', true],
  ['OSD_DOWN', true],
  ['CEPHADM_FAILED_DAEMON', true],
  ['OSD_NEARFULL', false],
  ['SOMETHING_NEW', false],
])('%s is explained by an absent member: %s', (check, isExplained) => {
  const row = rows.find((candidate) => new RegExp(`^(?:${candidate.check})$`).test(check));
  expect(row?.isExplained ?? false).toBe(isExplained);
});

/** Composed names (`OSD_HOST_DOWN`), and checks of cephadm, which Debian does not package. */
const undocumented = /^(OSD_\[A-Z_\]\+_DOWN|HOST_IN_MAINTENANCE|CEPHADM_.*|UPGRADE_.*|HEALTH_(WARN|ERR))$/;

test('Ceph has every check that the runbooks name', () => {
  const patterns = [
    ...rows.map(({ check }) => check),
    ...[...readShipped('runbooks/CephHealthError.md').matchAll(/`([A-Z_]+)`/g)].map(([, check = '']) => check),
  ];
  const unknown = patterns.filter(
    (pattern) => !undocumented.test(pattern) && !names.some((name) => new RegExp(`^(?:${pattern})$`).test(name)),
  );
  expect(unknown).toEqual([]);
});
