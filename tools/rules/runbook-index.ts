import type { RuleFileName } from '../../src/checks/definition.ts';
import { faults } from '../../src/checks/index.ts';

const MARK = '<!-- The rest of this page is generated from src/checks by `npm run rules`. -->';

const sections: Readonly<Record<string, readonly RuleFileName[]>> = {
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
  const tables = Object.entries(sections).flatMap(([title, files]) => [
    ...['', `## ${title}`, '', '| alert | severity | after |', '|---|---|---|'],
    ...faults
      .filter(({ alert }) => files.includes(alert.file))
      .map(
        ({ alert, name }) =>
          `| [${name}](${name}.md) | ${alert.labels?.severity ? 'by effect' : alert.severity} | ${alert.for?.[0] ?? 'at once'} |`,
      ),
  ]);
  return [page.split(MARK)[0] + MARK, ...tables, ''].join('\n');
}
