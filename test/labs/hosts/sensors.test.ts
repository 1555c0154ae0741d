import { afterAll, beforeAll, expect, test } from 'vitest';
import { formatValue } from '../../../src/usage/format.ts';
import { intel, nvme } from '../../sources/node/chips.ts';
import { healthyMachines } from '../../sources/node/healthy-machines.ts';
import { removeChips, setChips, startHwmonExporter } from '../../support/labs/hwmon.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';
import { rowsOf, textOf } from '../../ui/render.ts';

describeLab('hosts', () => {
  let exporter: Awaited<ReturnType<typeof startHwmonExporter>>;
  let rackwatch: Rackwatch;
  beforeAll(async () => {
    exporter = await startHwmonExporter();
    const targets = [{ member: 'a', url: exporter.url }];
    rackwatch = await startRackwatch({ sources: { node: { min_age: '0s', timeout: '1m', targets } } });
  });
  afterAll(async () => {
    await rackwatch?.stop();
    await exporter?.stop();
  });

  async function valuesOf(family: string): Promise<Record<string, number>> {
    const { text } = await rackwatch.scrape();
    const samples = text.matchAll(new RegExp(`^${family}\\{.*sensor="(.*?)".*\\} (.*)$`, 'gm'));
    return Object.fromEntries([...samples].map(([, sensor, value]) => [sensor, Number(value)]));
  }
  const temperatures = () => valuesOf('rackwatch_member_temperature_celsius');
  const findings = async () => (await rackwatch.scrape()).text.match(/^rackwatch_finding\{.*/gm) ?? [];
  const page = async (path: string) => (await fetch(rackwatch.url + path)).text();

  test.each(healthyMachines)('$name has no finding and no bogus value', async ({ celsius, chips, rpms = [] }) => {
    setChips(chips);
    await expect.poll(temperatures).toEqual(celsius);
    expect(Object.values(await valuesOf('rackwatch_member_fan_speed_rpm'))).toEqual(rpms);
    expect(await findings()).toEqual([]);
    const values = Object.values(celsius);
    const hottest = values.length === 0 ? [] : [formatValue('celsius', Math.max(...values))];
    expect([...new Set(textOf(await page('/')).match(/[\d.]+ °C/g))]).toEqual(hottest);
  });

  test('a CPU at its limit gets a finding, which a failed collector does not end', async () => {
    const overheating = expect.stringContaining('check="HostOverheating"');
    setChips([intel(100, 100, [99, 100]), nvme(0, 40.85, 84.85)]);
    await expect.poll(findings).toEqual([overheating]);
    expect(rowsOf(await page('/servers/a'), 'Sensors').map((row) => row.slice(0, 4))).toEqual([
      ['CPU', 'at its limit', '100 °C', '100 °C'],
      ['nvme0', 'ok', '41 °C', '85 °C'],
    ]);
    removeChips();
    await expect.poll(temperatures).toEqual({});
    expect(await findings()).toContainEqual(overheating);
    setChips([intel(100, 60, [59, 60])]);
    await expect.poll(findings).toEqual([]);
  });
});
