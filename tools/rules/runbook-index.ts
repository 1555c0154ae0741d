import type { AlertGroup, FaultDefinition } from '../../src/checks/framework/definition.ts';
import { hasAlert } from '../../src/checks/framework/definition.ts';
import { keyedLimitsOf } from '../../src/checks/framework/limits.ts';
import { faults } from '../../src/checks/index.ts';
import { readCondition } from '../../src/cli/alerts/conditions.ts';
import { describeDelay } from './delays.ts';

const MARK = '<!-- The rest of this page is generated from src/checks and the runbooks by `npm run rules`. -->';

const sections: Readonly<Record<string, readonly AlertGroup[]>> = {
  'rackwatch, silent sources and delivery': ['rackwatch'],
  'LXD and links': ['lxd'],
  Hosts: ['hosts'],
  Ceph: ['ceph'],
  OVN: ['ovn'],
  Routing: ['frr'],
  Hardware: ['bmc'],
  Services: ['dns', 'unbound', 'nsd', 'haproxy'],
  'Routes, redundancy, survival': ['insights'],
  Switch: ['switch'],
};

/** Replaces the tables of alerts at the end of the index of the runbooks. */
export function withRunbookTables(page: string): string {
  const tables = Object.entries(sections).flatMap(([title, groups]) => [
    ...[
      '',
      `## ${title}`,
      '',
      '| alert | fires when | severity | delay | `limits` key and default |',
      '|---|---|---|---|---|',
    ],
    ...faults.filter(({ alert }) => groups.includes(alert.group)).map(toRow),
  ]);
  return [page.split(MARK)[0] + MARK, ...tables, ''].join('\n');
}

function toRow(fault: FaultDefinition): string {
  const { alert, name } = fault;
  const cells = [
    `[${name}](${name}.md)`,
    readCondition(fault).replaceAll('|', '\\|'),
    name === 'Outage' ? '[by effect](../../docs/reference/alerts.md#outages)' : alert.severity,
    hasAlert(fault) ? describeDelay(fault) : 'only a finding',
    keyedLimitsOf(fault)
      .map(([key, { defaultValue }]) => `\`${key}: ${defaultValue}\``)
      .join(', '),
  ];
  return `| ${cells.join(' | ')} |`;
}
