import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { acceptCommand } from '../../../src/verdict/silences/acceptances/command.ts';

test.each([
  'instance.default.www1',
  'sensor.a.CPU Temp.1',
  "x'; echo injected; '",
  '$(echo a) `echo b` "c" * ~ ! # \\',
  'line\nbreak \u001b[31m \u202e ü',
])('a shell gets %j as one word, and the command has no control character', (thing) => {
  const command = acceptCommand('/etc/my rack.yaml', { check: 'Hot', thing }, '2027-01-31');
  expect(command).not.toMatch(/\p{C}/u);
  const words = execFileSync('bash', ['-c', `rackwatch() { printf '%s\\0' "$@"; }; ${command}`], { encoding: 'utf8' });
  expect(words.split('\0')).toEqual([
    'accept',
    '--config',
    '/etc/my rack.yaml',
    'Hot',
    thing,
    '--until',
    '2027-01-31',
    '',
  ]);
});
