import { expect, test } from 'vitest';
import { decodeDeviceHealth } from '../../../src/protocols/ceph-monitor/answers/device-health.ts';
import { findingsOf } from '../../checks/judging.ts';

/** An answer with one sample a day, formatted like that of Ceph. */
function decode(...samples: readonly object[]) {
  const keyOf = (day: number) =>
    `${new Date(Date.UTC(2026, 0, 1 + day)).toISOString().slice(0, 10).replaceAll('-', '')}-001500`;
  return decodeDeviceHealth(
    Buffer.from(JSON.stringify(Object.fromEntries(samples.map((one, day) => [keyOf(day), one])), null, 4)),
  );
}

const passed = { smart_status: { passed: true } };
const withRows = (...table: object[]) => ({ ...passed, ata_smart_attributes: { table } });
const ata = (raw: object) =>
  withRows(...Object.entries(raw).map(([id, value]) => ({ id: Number(id), raw: { value } })));
const nvme = (log: object) => ({
  ...passed,
  nvme_smart_health_information_log: { available_spare_threshold: 10, ...log },
});
const sas = (defects: number, errors: number) => ({
  ...passed,
  scsi_grown_defect_list: defects,
  scsi_error_counter_log: { read: { total_uncorrected_errors: errors } },
});
const failed = { error: 'smartctl failed', smartctl_error_code: -22 };

test.each<[string, object[], string?]>([
  ['counters without a meaning', [ata({ 1: 1e8, 7: 1e8, 199: 1 }), ata({ 1: 2e8, 7: 2e8, 199: 9 })]],
  ['old errors', [ata({ 5: 304, 187: 2 }), ata({ 5: 304, 187: 2 })]],
  ['old errors in the only sample', [nvme({ media_errors: 7, percentage_used: 90, available_spare: 10 })]],
  ['growth long ago', [sas(0, 0), ...Array(40).fill(sas(260, 1))]],
  ['a packed value', [withRows({ id: 198, raw: { value: 17, string: '0/17' } })]],
  ['traffic under the number of an error', [withRows({ id: 198, name: 'Host_Reads_GiB', raw: { value: 17 } })]],
  ['growth around a failed sample', [ata({ 5: 304 }), failed, ata({ 5: 306 })], 'failing: 2 new reallocated sectors'],
  ['growth on SAS', [sas(1, 0), sas(2, 1), sas(2, 1)], 'failing: 1 new reallocated sector, 1 new uncorrected error'],
  ['growth on NVMe', [nvme({ media_errors: 7 }), nvme({ media_errors: 8 })], 'failing: 1 new media error'],
  ['unreadable sectors', [ata({ 197: 1, 198: 2 }), failed], 'failing: 1 pending sector, 2 uncorrectable sectors'],
  ['no spare', [nvme({ critical_warning: 1, available_spare: 0 })], 'failing: critical warning, too few spare blocks'],
  [
    'wear beside a null page',
    [{ ...passed, ata_device_statistics: { pages: [null, { number: 7, table: [{ offset: 8, value: 104 }] }] } }],
    'worn: it has used 104 % of its rated writes',
  ],
])('%s', async (_, samples, fault) => {
  const drives = [{ id: 'A_1', member: 'a', ...(await decode(...samples)) }];
  const texts = findingsOf({ ceph: [{ facts: { staleReasons: [], drives } }] }).map(({ text }) => text);
  expect(texts).toEqual(fault ? [`drive A_1 of a is ${fault}`] : []);
});

test('only a self-assessment in the newest sample verifies a drive', async () => {
  const results = await Promise.all([
    decode(),
    decode(passed, failed),
    decode({ model_name: 'PERC' }),
    decode(failed, passed),
  ]);
  expect(results.map((result) => result?.isAssessed)).toEqual([undefined, false, false, true]);
});

test('reads 180 samples with more objects than one answer may have', async () => {
  const health = await decode(
    ...Array.from({ length: 180 }, (_, day) => ({ ...ata({ 5: day }), log: Array(600).fill({}) })),
  );
  expect(health?.smart).toMatchObject({
    atMs: Date.UTC(2026, 5, 29, 0, 15),
    errors: { reallocated: 179 },
    growth: { reallocated: 30 },
  });
});
