import { expect, test } from 'vitest';
import { findingsOf, verdictOf } from '../../checks/judging.ts';
import { fixture, start } from './cluster-with-key.ts';

/** @param code the result of `device get-health-metrics`; without one, the command hangs */
async function startWithDisks(code?: number) {
  const { answers, monitors, watched } = await start('16.2.15');
  const recorded = JSON.parse(fixture('protocols/ceph-monitor/fixtures/devices-16.2.15.json'));
  recorded['osd metadata'].push({ id: 2, hostname: 'gamma' });
  Object.assign(answers, recorded);
  const asked: string[] = [];
  for (const { options } of monitors) {
    const { reply } = options;
    options.reply = (command) => {
      const { devid, prefix } = command;
      if (devid === undefined) return reply?.(command);
      asked.push(devid);
      return code === undefined
        ? undefined
        : { code, status: '', output: JSON.stringify(answers[`${prefix} ${devid}`]) };
    };
  }
  watched.advance(Date.UTC(2026, 11, 28) - Date.now());
  const observed = () => ({ ceph: [{ facts: watched.facts() }] });
  return {
    asked,
    watched,
    devices: recorded['device ls'],
    read: () => watched.scrape().then(watched.finishReads),
    faults: () => findingsOf(observed()).flatMap(({ part, text }) => (part === 'hardware' ? text : [])),
    unverified: () => verdictOf(observed()).notVerified.filter(({ subject }) => subject.includes('SMART')),
  };
}

test('reads each sample once, and keeps the fault of an old one', async () => {
  const { asked, devices, faults, read, unverified, watched } = await startWithDisks(0);
  devices.push({ devid: 'REPLACED_1', location: [{ host: 'beta' }], daemons: [], wear_level: 1.2 });
  // A new manager does not know the device of a dead OSD.
  devices[0].daemons = [];
  await read();
  const failing = ['drive MSK400Y2000002 of beta (osd.1) is failing: failed SMART self-assessment, 8 pending sectors'];
  expect([faults(), unverified(), asked.length]).toEqual([failing, [], 3]);
  watched.advance(4 * 86_400_000);
  await read();
  expect([faults(), unverified()]).toMatchObject([
    failing,
    [{ reason: 'Ceph has no SMART sample of the last 3 days' }],
  ]);
});

test('the key of 0.4.0 finds wear, and SMART is not verified', async () => {
  const { devices, faults, read, unverified, watched } = await startWithDisks(-13);
  // On a SATA drive, this means no value.
  devices[0].wear_level = 2.549999952316284;
  devices[1].wear_level = 1.0399999618530273;
  await read();
  expect(faults()).toEqual([
    'drive SAMSUNG_MZQLB1T9HAJR-00007_S439NA0M100001 of alpha (osd.0) is worn: it has used 104 % of its rated writes',
  ]);
  expect(unverified()).toMatchObject([
    { remedy: expect.stringMatching(/ceph auth caps client.rackwatch .*"device get-health-metrics"/) },
  ]);
  expect(watched.failures()).toEqual({});
});

test('no cycle waits for a command that hangs', async () => {
  const { asked, unverified, watched } = await startWithDisks();
  await watched.scrape();
  await expect.poll(() => asked).toHaveLength(1);
  await watched.scrape();
  expect([watched.failures(), asked.length]).toEqual([{}, 1]);
  expect(unverified()).toMatchObject([{ reason: 'the SMART data has not been read yet' }]);
});
