import type { Sample } from './smartctl-text.ts';

/*
 * What the output of smartctl shows at face value, for all vendors alike. These labels use no code or table of rackwatch,
 * and are wrong for some models: README.md explains the differences. Undefined if a label does not apply.
 */

const MAX_USED = 90;
const lifeName = /Wear_Leveling|Wearout|Life_Left|Life(time)?_(Remain|Used)|Remaining_Life/;

function isWornByAttribute({ ata_smart_attributes: { table }, rotation_rate: rpm }: Sample): boolean | undefined {
  const rows = rpm === 0 ? table.filter(({ name }) => lifeName.test(name)) : [];
  return rows.length === 0 ? undefined : rows.some(({ value = 100 }) => 100 - value > MAX_USED);
}

function isWornByStatistics({ ata_device_statistics: { pages }, rotation_rate: rpm }: Sample): boolean | undefined {
  const used = rpm === 0 ? pages[0]?.table[0]?.value : undefined;
  return used === undefined ? undefined : used > MAX_USED;
}

const isWornByBoth = (sample: Sample): boolean | undefined =>
  isWornByAttribute(sample) === isWornByStatistics(sample) ? isWornByAttribute(sample) : undefined;

const hasFailed = ({ smart_status: status }: Sample): boolean => status?.passed === false;

const hasFailingAttribute = ({ ata_smart_attributes: { table } }: Sample): boolean =>
  table.some((row) => row.when_failed === 'now');

const hasFailedLastTest = ({ ata_smart_self_test_log: log }: Sample): boolean =>
  /failure|damage|Fatal/.test(log.extended.table[0]?.status.string ?? '');

const isSoundSsd = (sample: Sample): boolean =>
  sample.rotation_rate === 0 && ![hasFailed, hasFailingAttribute, hasFailedLastTest].some((has) => has(sample));

function isWornNvme({ nvme_smart_health_information_log: log }: Sample): boolean | undefined {
  return log && (log.percentage_used ?? 0) > MAX_USED;
}

type Label = readonly [title: string, checks: RegExp, expectsFinding: (sample: Sample) => boolean | undefined];

export const labels: readonly Label[] = [
  ['worn, where attribute and statistics agree', /WornOut/, isWornByBoth],
  ['worn by an attribute', /WornOut/, isWornByAttribute],
  ['worn by the statistics', /WornOut/, isWornByStatistics],
  ['worn NVMe drive', /WornOut/, isWornNvme],
  ['failed self-assessment', /Drive/, (sample) => hasFailed(sample) || undefined],
  ['an attribute fails now', /Drive/, (sample) => hasFailingAttribute(sample) || undefined],
  ['the last self-test has failed', /Failing/, (sample) => hasFailedLastTest(sample) || undefined],
  ['a SATA SSD without these three is not failing', /Failing/, (sample) => (isSoundSsd(sample) ? false : undefined)],
];
