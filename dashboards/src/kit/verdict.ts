import { texts } from './colors.ts';
import type { DashboardName } from './links.ts';

/** The parts of a cluster, with the dashboards that show them. */
export const parts: readonly { part: string; title: string; dashboards: readonly DashboardName[] }[] = [
  { part: 'members', title: 'Members', dashboards: ['cluster'] },
  { part: 'hardware', title: 'Hardware', dashboards: ['hardware'] },
  { part: 'storage', title: 'Storage', dashboards: ['storage', 'cluster'] },
  { part: 'network', title: 'Network', dashboards: ['network'] },
  { part: 'routing', title: 'Routing', dashboards: ['routing'] },
  { part: 'instances', title: 'Instances', dashboards: ['instances'] },
  { part: 'services', title: 'Services', dashboards: ['dns', 'haproxy', 'probes'] },
  { part: 'watching', title: 'Monitoring', dashboards: ['self'] },
];

/** State of a part as a number that `verdictTexts` maps to text and colour; absent if no state is reported. */
export const verdictOf = (matchers: string, labels: string): string =>
  `max by (${labels}) (3 * rackwatch_verdict{${matchers}, state="broken"} or 2 * rackwatch_verdict{${matchers}, state="unknown"} or rackwatch_verdict{${matchers}, state="degraded"})`;

/** The texts of the status page. */
export const verdictTexts = texts(
  { value: 0, text: '✓ OK', color: 'good' },
  { value: 1, text: '△ Degraded', color: 'warning' },
  { value: 2, text: '? Unknown', color: 'unknown' },
  { value: 3, text: '✗ Broken', color: 'bad' },
);
