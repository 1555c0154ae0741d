import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commentOf } from '../../alerts/rule-files.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { runCommand } from '../run-command.ts';

async function printComment(alert: string, limits: string, ...options: readonly string[]): Promise<string> {
  const file = temporaryFile('rackwatch.yaml');
  const sources = 'lxd: { endpoints: ["unix:///s"] }, ceph: { managers: ["http://127.0.0.1:9283"] }';
  writeFileSync(file, `sources: { ${sources} }\nlimits: { ${limits} }\n`);
  return commentOf((await runCommand('rules', '--config', file, ...options)).stdout, alert);
}

test.each(['files', 'prometheusrule'])('the format %s says when an alert fires', async (format) => {
  expect(await printComment('CephOsdNearlyFull', '', '--format', format)).toBe(
    "Fires when: An OSD is more than 80 % full, or above Ceph's nearfull ratio if that is lower. " +
      'Delay: 15m. Key: CephOsdNearlyFull.for Threshold: 0.8, applied by rackwatch. Key: CephOsdNearlyFull',
  );
});

test.each([
  ['CephOsdNearlyFull: 0.7', /more than 70 % full.*Threshold: 0.7, applied by rackwatch. Key: \w+ \(default: 0.8\)/],
  ['CephOsdSlow.factor: 10', /more than 0.01 s .* more than 10 times .* 10. Key: CephOsdSlow.factor \(default: 5\)/],
  ['CephOsdDown.for: 20m', /Delay: 20m. Key: CephOsdDown.for \(default: 5m\)/],
  ['CephOsdDown: false', /^Switched off by `CephOsdDown: false`/],
  ['CephWritesStalled: 600', /Delay: 3m, or up to 10m30s while rackwatch confirms/],
  ['InstanceAddressLost.for: 1m', /Delay: 1m, or up to 6m30s while rackwatch confirms/],
  ['InstanceDown.for: 2m', /Delay: 2m\. /],
  ['HostOverheating.for: 1h', /Delay: 1h5m \(5m in rackwatch, then 1h in the rule\)/],
])('the comment follows the limit %s', async (limit, expected) => {
  expect(await printComment(limit.replace(/\W.*/, ''), limit)).toMatch(expected);
});
