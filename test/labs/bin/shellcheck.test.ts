import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { describeLab, run } from '../../support/labs/lab.ts';

describeLab('shellcheck', () => {
  test('rackwatch-reboot passes shellcheck', async () => {
    const script = fileURLToPath(new URL('../../../bin/rackwatch-reboot', import.meta.url));
    expect(await run('shellcheck', [script])).toBe('');
  });
});
