import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fingerprintOfFile } from '../../../src/protocols/tls/fingerprint.ts';
import { temporaryFile, temporaryFolder } from '../../support/temporary.ts';

test.each([
  ['a missing file', () => temporaryFile('missing.pem'), 'ENOENT'],
  ['a folder', temporaryFolder, 'EISDIR'],
])('%s is reported as unreadable, with its name and the cause', (_, createPath, code) => {
  const path = createPath();
  expect(() => fingerprintOfFile(path)).toThrow(
    expect.objectContaining({ message: `${path}: cannot be read`, cause: expect.objectContaining({ code }) }),
  );
});

test('a readable file with other content is reported as not a certificate', () => {
  const file = temporaryFile('server.pem');
  writeFileSync(file, 'hello');
  expect(() => fingerprintOfFile(file)).toThrow(`${file}: not a certificate in PEM`);
});
