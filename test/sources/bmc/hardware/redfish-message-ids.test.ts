import { expect, test } from 'vitest';
import { link, useRedfish, V } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';

const start = useRedfish();
const LOG = `${V}/Managers/1/LogServices/Log1`;

async function readLog(entry: object, Name = 'Health Event Log Service') {
  const Created = new Date(Date.now() - 600_000).toISOString();
  const { bmc } = await start({
    [LOG]: { Id: 'Log1', Name, Entries: link(`${LOG}/Entries`) },
    [`${LOG}/Entries`]: { Members: [{ Id: '1', Created, Message: 'any words', ...entry }] },
  });
  return bmc.eventLog(deadline());
}

const hpe = (Class: number, Code: number) => ({ Oem: { Hpe: { Class, Code } } });

test.each<[string, object, string?]>([
  ['Warning', { MessageId: '0xA0FFFF', Message: '[PWR-0020] any words' }, 'power_loss'],
  ['Warning', { Message: '[PWR-0020] any words', EntryCode: 'Deassert' }],
  ['Critical', { Message: '[PWR-0001] PS1 has failed' }, 'critical'],
  ['Critical', { Message: '[MEL-0210] ID 0x01' }],
  ['Critical', hpe(17, 13)],
  ['Critical', { MessageId: '17.10' }],
  ['Critical', { Message: 'All links are down in adapter A' }],
  ['Critical', { MessageId: 'iLOEvents.7.2.NicAllLinksDown' }],
  ['Critical', { ...hpe(19, 20), Message: 'Bay 1 status changed to Erasing completed' }],
  ['Critical', { ...hpe(19, 20), Message: 'Bay 1 status changed to Failed' }, 'critical'],
  ['Warning', { MessageId: 'iLOEvents.3.2.IPMIWatchdogTimerReset' }, 'watchdog'],
  ['Critical', { MessageId: 'IDRAC.2.9.CPU0001' }, 'overheating'],
  ['OK', { MessageId: 'OSE0001' }, 'panic'],
  ['Warning', { MessageId: 'IDRAC.2.9.TMP0303', Message: 'An open bay may cause overheating' }],
  ['OK', { Oem: { Lenovo: { CommonEventID: 'FQXSPWD0001I' } } }, 'watchdog'],
  ['Critical', { MessageId: 'OpenBMC.0.1.SystemPowerLost' }, 'power_loss'],
  ['OK', { MessageId: 'OpenBMC.0.1.IPMIWatchdog', Message: 'Host Watchdog Event: hard reset' }, 'watchdog'],
  ['Critical', { MessageId: 'OpenBMC.0.1.PCIeFatalSurpriseLinkDown', Message: 'Link Down' }, 'critical'],
  ['Critical', { MessageId: '6f01ffff', Message: 'CPU thermal trip' }, 'overheating'],
])('the %s entry %j', async (Severity, entry, fault) => {
  const log = await readLog({ Severity, ...entry });
  expect(log?.recent?.map((one) => one.fault)).toEqual([fault]);
});

test("Supermicro's maintenance log is no event log", async () => {
  expect(await readLog({ Severity: 'Critical' }, 'Maintenance Event Log Service')).toBeUndefined();
});
