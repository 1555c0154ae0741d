import { expect, test } from 'vitest';
import { explainSkippedLabs, suiteName } from './skipped-labs.ts';

test('each skipped lab is listed with its missing programs, followed by the command that installs them', () => {
  const suites = [suiteName(['ovn']), suiteName(['ceph', 'prometheus']), suiteName(['ceph', 'prometheus']), 'other'];
  const lines = explainSkippedLabs(suites, (lab) => ['root', `${lab}-daemon`]);
  expect(lines.slice(1, -1)).toEqual([
    '  lab ceph + prometheus: 2 skipped, missing: root ceph-daemon prometheus-daemon',
    '  lab ovn: 1 skipped, missing: root ovn-daemon',
    expect.stringMatching(/`\.ci\/run` as root installs /),
  ]);
});

test('tests that are skipped for another reason need no command', () => {
  expect(explainSkippedLabs(['other', suiteName(['ovn'])], () => [])).toEqual([]);
});
