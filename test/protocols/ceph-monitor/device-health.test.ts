import { expect, test } from 'vitest';
import { listNotVerified } from '../../../src/model/watching/not-verified.ts';
import { decodeDeviceHealth } from '../../../src/protocols/ceph-monitor/answers/device-health.ts';
import { findingsOf } from '../../checks/judging.ts';
import { viewOf } from '../../insights/targets.ts';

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

type Row = readonly [id: number, name: string, value: number, raw: number, more?: object];
const rowsOf = (...rows: Row[]) =>
  withRows(...rows.map(([id, name, value, raw, more]) => ({ id, name, value, raw: { value: raw }, ...more })));
const ssd = (model: string, ...rows: Row[]) => ({ ...rowsOf(...rows), model_name: model, rotation_rate: 0 });
const statistics = (value: number) => ({
  ata_device_statistics: { pages: [{ number: 7, table: [{ offset: 8, value }] }] },
});
const hours = (count: number) => ({ power_on_time: { hours: count } });
const written = (sectors: number, percent: number) => ({
  ata_device_statistics: {
    pages: [{ number: 1, table: [{ offset: 24, value: sectors }] }, ...statistics(percent).ata_device_statistics.pages],
  },
});
const noLifeLeft = ssd('ADATA SP550', [169, 'Remaining_Lifetime_Perc', 100, 0]);
const computed = (percent: number) => ({ endurance_used: { current_percent: percent } });
const unwell = (sample: object) => ({ ...sample, smart_status: { passed: false } });
const now = { when_failed: 'now' };
/** The newest first. */
const selfTests = (...tests: [type: number, status: number][]) => ({
  ...passed,
  ata_smart_self_test_log: {
    extended: { table: tests.map(([type, status]) => ({ type: { value: type }, status: { value: status } })) },
  },
});
const leveling = (value: number): Row => [177, 'Wear_Leveling_Count', value, 700];
const wearout = (value: number): Row => [233, 'Media_Wearout_Indicator', value, 0];
const lifetime = (value: number, raw: number, more = {}): Row => [202, 'Percent_Lifetime_Remain', value, raw, more];
const pending = (raw: number): Row => [197, 'Current_Pending_Sector', 100, raw];
const endToEnd: Row = [184, 'End-to-End_Error', 98, 2, now];
const airflow = (celsius: number): Row => [190, 'Airflow_Temperature_Cel', 40, celsius, now];
const phison = (value: number, raw: number) => ({
  ...ssd('KINGSTON SA400', [231, 'SSD_Life_Left', value, raw]),
  model_family: 'Phison Driven SSDs',
});

test.each<[string, object, object, number?]>([
  ['Samsung without statistics', ssd('Samsung SSD 850', leveling(3)), {}, 0.97],
  ['Samsung beyond the end of its attribute', ssd('MZ7KM480', leveling(1)), statistics(140), 1.4],
  ['Samsung with 173', ssd('SAMSUNG MZ7LN', [173, 'Wear_Leveling_Count', 70, 9]), {}, 0.3],
  ['Intel with 255', ssd('INTEL SSDSC2CW', wearout(100)), { ...statistics(255), ...computed(255) }, 0],
  ['Intel with a constant attribute', ssd('INTEL SSDSC2BA', wearout(100)), statistics(97), 0.97],
  ['Intel for Dell', ssd('SSDSC2BB', wearout(100), [245, 'Percent_Life_Remaining', 60, 60]), {}, 0.4],
  ['Crucial below 0', ssd('CT500MX500SSD1', [202, 'Unknown_SSD_Attribute', 250, 106]), {}, 1.06],
  ['Crucial far below 0', ssd('Crucial_CT240M500', lifetime(56, 300)), statistics(3), 3],
  ['Crucial with statistics of another scale', ssd('CT120BX500SSD1', lifetime(60, 60)), statistics(200), 0.4],
  ['Micron for Dell', ssd('MTFDDAV240TDU', lifetime(100, 512)), {}, 0],
  ['Silicon Motion', ssd('TS128', leveling(100), [169, 'Remaining_Lifetime_Perc', 100, 5]), {}, 0.95],
  ['Phison that counts up', phison(4, 96), statistics(3), 0.04],
  ['Phison at its end', phison(100, 0), statistics(0), 1],
  ['Phison whose raw value counts up', phison(96, 4), {}, 0.04],
  ['the same when new', phison(100, 0), {}, 0],
  ['Indilinx', ssd('OCZ', [233, 'Remaining_Lifetime_Perc', 80, 80]), {}, 0.2],
  ['WD, whose attribute counts up', ssd('WDC', [230, 'Media_Wearout_Indicator', 2, 0]), statistics(2), 0.02],
  ['a value of smartctl', ssd('Other', leveling(6)), computed(94), 0.94],
  ['default names with constant values', ssd('Other', leveling(0), wearout(0)), computed(100)],
  ['only impossible values', ssd('Samsung', leveling(253)), statistics(255)],
  ['statistics that count down', ssd('SSSTC CVB-8D128-HP'), { ...statistics(100), ...hours(22) }],
  ['the same after a year', ssd('SSSTC CV8-8E128-HP'), { ...written(3_200_000, 93), ...hours(8760) }],
  ['statistics of a worn drive', ssd('Other'), { ...written(2e11, 93), ...hours(8760) }, 0.93],
  ['a worn drive that counts its writes in GB', ssd('SanDisk'), { ...written(9301, 184), ...hours(2337) }, 1.84],
  ['a new drive that rounds up', ssd('Other'), { ...statistics(1), ...hours(0) }, 0.01],
  ['an attribute at its end beside too few hours', phison(100, 0), { ...statistics(0), ...hours(395) }, 1],
  ['a raw value of 0 and low statistics', noLifeLeft, statistics(6)],
  ['a raw value of 0 alone', noLifeLeft, {}],
  ['a raw value of 0 that the statistics confirm', noLifeLeft, { ...statistics(154), ...hours(7347) }, 1.54],
  ['a hard disk', ssd('SAMSUNG HD103', leveling(1)), { rotation_rate: 7200 }],
  ['NVMe at its maximum', nvme({ percentage_used: 255 }), {}, 2.55],
])('wear: %s', async (_, sample, more, ratio) => {
  expect((await decode({ ...sample, ...more }))?.smart?.wearRatio).toBe(ratio);
});

test("Ceph's copy of an implausible wear gives no fault, and the wear is not verified", async () => {
  const health = await decode({ ...ssd('SSSTC CVB-8D128-HP'), ...statistics(100), ...hours(22) });
  const observed = {
    ceph: [{ facts: { staleReasons: [], drives: [{ id: 'A_1', member: 'a', wearRatio: 1, ...health }] } }],
  };
  expect(findingsOf(observed).map(({ check }) => check)).not.toContain('DriveWornOut');
  expect(listNotVerified(viewOf(observed)).map(({ input }) => input)).toContain('drive-wear');
});

const worn = (percent: number) => `worn: it has used ${percent} % of its rated writes`;
const failedTest = 'failing: failed self-test';

test.each<[string, object[], ...string[]]>([
  ['old sectors of an SSD', [ssd('A', pending(4), [198, 'Offline_Uncorrectable', 100, 9])]],
  ['new sectors of an SSD', [ssd('A', pending(4)), ssd('A', pending(6))], 'failing: 2 new pending sectors'],
  ['the passing sector of an MX500', [0, 1].map((raw) => ssd('CT500MX500SSD1', pending(raw)))],
  ['another meaning on an SSD', [0, 5].map((raw) => ssd('A', [197, 'ECC_Error_Count', 100, raw]))],
  ['an impossible count', [1e13, 2e13].map((raw) => ssd('A', [198, 'Offline_Uncorrectable', 100, raw]))],
  ['a failed attribute', [rowsOf(endToEnd)], 'failing: failed attribute 184 End-to-End_Error'],
  ['a failure in the past', [rowsOf([184, 'End-to-End_Error', 100, 2, { when_failed: 'past' }])]],
  ['a threshold at the initial value', [rowsOf([183, 'Unknown', 100, 7, { ...now, thresh: 100 }])]],
  ['an attribute that ends at 10', [ssd('A', [231, 'SSD_Life_Left', 10, 0, now])], worn(90)],
  ['a self-assessment that fails for wear', [unwell(ssd('Crucial', lifetime(0, 100, now)))], worn(100)],
  [
    'wear and another attribute',
    [unwell(ssd('Crucial', lifetime(0, 100, now), endToEnd))],
    'failing: failed SMART self-assessment',
    worn(100),
  ],
  ['a hot disk', [{ ...rowsOf(airflow(60)), temperature: { current: 60 } }], 'too hot: 60 °C'],
  ['a cool disk whose temperature fails', [rowsOf(airflow(20))]],
  ['heat that explains nothing', [unwell(rowsOf(airflow(60)))], 'failing: failed SMART self-assessment', 'too hot'],
  ['hot SAS', [{ smart_status: { passed: false, scsi: { asc: 11, ascq: 1 } } }], 'too hot'],
  ['hot NVMe', [unwell(nvme({ critical_warning: 2 }))], 'too hot'],
  ['worn NVMe', [unwell(nvme({ critical_warning: 4, percentage_used: 120 }))], worn(120)],
  ['unreliable NVMe', [nvme({ critical_warning: 4, percentage_used: 20 })], 'failing: critical warning'],
  ['read-only NVMe', [nvme({ critical_warning: 12, percentage_used: 120 })], 'failing: critical warning', worn(120)],
  ['a failed test, then a running one', [selfTests([2, 0xf9], [2, 0x79])], failedTest],
  ['a failed long test, then a short one', [selfTests([1, 0], [0x82, 0x79])], failedTest],
  ['a failed short test, then a long one', [selfTests([2, 0], [1, 0x79])]],
  ['a repeated test', [selfTests([1, 0], [1, 0x79])]],
  ['aborted tests and garbage', [selfTests([2, 0x19], [2, 0x29], [0x31, 0x55])]],
  ['a test of SAS', [{ ...passed, scsi_self_test_0: { code: { value: 6 }, result: { value: 7 } } }], failedTest],
  [
    'a test of NVMe',
    [
      {
        ...nvme({}),
        nvme_self_test_log: { table: [{ self_test_code: { value: 1 }, self_test_result: { value: 7 } }] },
      },
    ],
    failedTest,
  ],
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
])('%s', async (_, samples, ...faults) => {
  const drives = [{ id: 'A_1', member: 'a', ...(await decode(...samples)) }];
  const texts = findingsOf({ ceph: [{ facts: { staleReasons: [], drives } }] }).map(({ text }) => text);
  expect(texts).toEqual(faults.map((fault) => `drive A_1 of a is ${fault}`));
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
