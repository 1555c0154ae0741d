import { appendFileSync, copyFileSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { allItems } from '../../../../src/ui/rack/item.ts';
import { findingsOf } from '../../../../src/verdict/incidents/verdict.ts';
import { runCommand } from '../../../cli/run-command.ts';
import { pathOf } from '../../../released/releases.ts';
import { temporaryFile } from '../../../support/temporary.ts';
import { pictureOf } from '../../../ui/render.ts';
import { start, viewsOf } from '../../../verdict/assessing.ts';
import { watchRack } from '../../../verdict/watched-rack.ts';

/** Monitors the BMCs of the demo: abydos and langara with IPMI, orilla with Redfish. */
async function watchSensors() {
  const { app, config, faults, scrapeUntil } = await watchRack('bmc');
  /** Replaces the faulty readings, and waits for these findings and acceptances. */
  const read = (readings: Readonly<Record<string, number>>, expected: readonly string[]) => {
    faults.readings.clear();
    for (const [sensor, value] of Object.entries(readings)) faults.readings.set(sensor, value);
    return scrapeUntil((findings) => {
      const lines = findings
        .filter(({ cause }) => cause === undefined)
        .map(({ acceptedUntilMs, text }) => `${acceptedUntilMs ? 'accepted: ' : ''}${text}`);
      expect(lines.toSorted()).toEqual(expected.map((line) => expect.stringMatching(line)));
    });
  };
  const accept = async (...words: readonly string[]) =>
    expect(await runCommand('accept', '--config', config, ...words, '--until', '2999-01-31')).toMatchObject({
      code: 0,
    });
  return { accept, app, read };
}

test.each(['abydos', 'orilla'])('a hot CPU is reported behind an accepted fan of %s', async (member) => {
  const { accept, app, read } = await watchSensors();
  const fan = `fan FAN3 of ${member} is critical \\(\\d+ RPM, lower limit \\d+ RPM\\)`;
  await read({ [`${member}/FAN3`]: 400 }, [`^${fan}`]);
  await accept('BmcSensorCritical', `fan.${member}.FAN3`);
  const cpu = `^sensor CPU1 Temp of ${member} is critical \\(95 °C, upper limit \\d+ °C\\)`;
  await read({ [`${member}/FAN3`]: 400, [`${member}/CPU1 Temp`]: 95 }, [`^accepted: ${fan}`, cpu]);
  expect(app.verdict().state).toBe('degraded');
  const metrics = Buffer.concat(await app.scrape(app.deadline())).toString();
  expect(metrics.match(/(?<=^rackwatch_alert\{alert="BmcSensorCritical".*sensor=")[^"]*/gm)).toEqual(['CPU1 Temp']);
  const marked = allItems(pictureOf(app.facts(), app.verdict(), {})).filter(({ state }) => state !== 'ok');
  expect(marked.map(({ name, state }) => [name, state === 'accepted'])).toEqual([
    [`fan FAN3 of ${member}`, true],
    [`sensor CPU1 Temp of ${member}`, false],
  ]);
});

test('an accepted fan that pulses stays accepted, until it stops', async () => {
  const { accept, read } = await watchSensors();
  await read({ 'abydos/FAN3': 400 }, ['^fan FAN3']);
  await accept('FAN3 of abydos');
  const pulses = [
    [600, '^accepted: fan FAN3 of abydos is out of its range'],
    [400, '^accepted: fan FAN3 of abydos is critical'],
    [0, '^fan FAN3 of abydos is critical \\(0 RPM'],
  ] as const;
  for (const [rpm, expected] of pulses) {
    await read({}, []);
    await read({ 'abydos/FAN3': rpm }, [expected]);
  }
});

test('a script with the former id accepts the sensors that are critical now', async () => {
  const { accept, read } = await watchSensors();
  const cpus = { 'abydos/CPU1 Temp': 95, 'abydos/CPU2 Temp': 95 };
  await read(cpus, ['^sensor CPU1', '^sensor CPU2']);
  await accept('BmcSensorCritical', 'sensors.abydos');
  await read({ ...cpus, 'abydos/System Temp': 95 }, [
    '^accepted: sensor CPU1',
    '^accepted: sensor CPU2',
    '^sensor System',
  ]);
});

test('the files of aac7411 accept the sensors that are faulty at the upgrade, with their start, and no later ones', () => {
  const file = temporaryFile('state.json');
  for (const suffix of ['.accepted', '.verdict'])
    copyFileSync(pathOf('aac7411', `state/state.json${suffix}`), file + suffix);
  const line = '{"check":"BmcSensorCritical","thing":"sensors.orilla","untilMs":32503679999000,"state":"broken"}\n';
  appendFileSync(`${file}.accepted`, line);
  const { atMs } = JSON.parse(readFileSync(`${file}.verdict`, 'utf8'));
  const orilla = (...names: readonly string[]) => {
    const faultySensors = names.map((name) => ({ name, number: '1', health: 'critical', thresholds: {} }));
    return { bmc: [{ target: 'orilla', facts: { member: 'orilla', powerOn: true, faultySensors } }] };
  };
  const scrapeAfterStart = (nowMs: number, ...names: readonly string[]) => {
    const evaluator = start(file);
    evaluator.update(viewsOf(orilla(), true), nowMs);
    const findings = findingsOf(evaluator.update(viewsOf(orilla(...names)), nowMs).verdict);
    return findings.map(({ acceptedUntilMs, name, sinceMs }) => [name, sinceMs, acceptedUntilMs]);
  };
  const cpu = ['CPU of orilla', 1_798_273_635_414, 32_503_679_999_000];
  expect(scrapeAfterStart(atMs + 1000, 'CPU')).toEqual([cpu]);
  expect(scrapeAfterStart(atMs + 2000, 'CPU', 'PCH')).toEqual([['PCH of orilla', atMs + 2000, undefined], cpu]);
});
