import { chownSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { describeStart } from '../../../src/cli/init/service.ts';
import { temporaryFile } from '../../support/temporary.ts';

const startWith = (socket: string) =>
  describeStart('/etc/rackwatch/rackwatch.yaml', `unix://${socket}`).join('\n').replaceAll('sudo ', '');

test('on a member, the service gets the group of the socket, but never that of root', () => {
  const socket = temporaryFile('unix socket');
  writeFileSync(socket, '');
  chownSync(socket, -1, process.getgid?.() || 1);
  expect(startWith(socket)).toBe(
    `Next: usermod -aG "$(stat -Lc %G '${socket}')" rackwatch && systemctl restart rackwatch`,
  );
  expect(startWith('/dev/null')).toMatch(/^! The service cannot open .*\nNext: systemctl restart rackwatch$/);
});
