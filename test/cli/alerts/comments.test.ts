import { expect, test } from 'vitest';
import { commentOf } from '../../alerts/rule-files.ts';
import { runCommand } from '../run-command.ts';

test.each(['files', 'prometheusrule'])('the format %s says when an alert fires', async (format) => {
  expect(commentOf((await runCommand('rules', '--format', format)).stdout, 'CephOsdNearlyFull')).toBe(
    "An OSD is more than 80 % full, or above Ceph's nearfull ratio if that is lower. Delay: 15m.",
  );
});
