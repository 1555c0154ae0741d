import { steps, texts } from './colors.ts';
import { linkTo } from './links.ts';
import { ofCluster } from './query.ts';
import type { Column } from './table.ts';

/** Selects the cluster and the job. */
export const job = `${ofCluster}, job=~"$job"`;

/** Selects the members in the variable `member`. */
export const ofMembers = `${job}, member=~"$member"`;

/** The selected members, and series without a member. */
export const memberOrNone = 'member=~"$member|"';

/** A condition for `orZero`, `orNoRow` and `orNone`: it has a result while a target of the source answers. */
export const isAnswering = (source: 'lxd|incus' | 'ovn' | 'frr'): string =>
  `rackwatch_target_up{${job}, source${source.includes('|') ? '=~' : '='}"${source}"} == 1`;

/** A condition for `orZero`, `orNoRow` and `orNone`: it has a result while the data from Ceph are up to date. */
export const hasCephData = `rackwatch_ceph_data_fresh{${job}} == 1`;

/** Builds a selector. A family that starts with a parenthesis, such as `(lxd|incus)_*`, is a regular expression. */
const select = (family: string, matchers: string): string =>
  family.startsWith('(') ? `{__name__=~"${family}", ${matchers}}` : `${family}{${matchers}}`;

/**
 * Applies `rate()` or a similar function to the families of LXD and Incus separately, because it drops `__name__`.
 * After a migration from one to the other, a panel would otherwise fail because of duplicate series.
 */
export const lxdOrIncus = (
  rangeFunction: 'rate' | 'increase',
  family: string,
  matchers: string,
  window: string,
): string =>
  `(${rangeFunction}(lxd_${family}{${matchers}}[${window}]) or ${rangeFunction}(incus_${family}{${matchers}}[${window}]))`;

export interface Variable {
  readonly name: string;
  readonly label: string;
  /** `label_values(metric, label)`, with preceding variables as selectors. */
  readonly values: string;
  /** Extracts the value from each query result. */
  readonly regex?: string;
  /** Allows several values and "All"; otherwise exactly one. */
  readonly multi: boolean;
}

/** A variable with the values of a label. */
export const variable = (
  name: string,
  label: string,
  metric: string,
  { matchers = job, multi = true }: { readonly matchers?: string; readonly multi?: boolean } = {},
): Variable => ({ name, label, values: `label_values(${select(metric, matchers)}, ${name})`, multi });

export const membersOf = (metric: string): Variable => variable('member', 'Member', metric);

const CELL = '${__value.raw}';

/** Columns with links to dashboards. */
export const memberColumn: Column = {
  field: 'member',
  title: 'Member',
  width: 80,
  link: linkTo('server', { member: CELL }),
};
export const alertColumn: Column = {
  field: 'alertname',
  title: 'Alert',
  width: 260,
  link: { title: 'Runbook', url: `\${runbooks}/runbooks/${CELL}.md` },
};
export const routerColumn: Column = {
  field: 'router',
  title: 'Router',
  width: 70,
  link: linkTo('routing', { router: CELL }),
};
export const instanceColumn: Column = {
  field: 'name',
  title: 'Instance',
  width: 120,
  link: linkTo('instance', { project: '${__data.fields.Project}', name: CELL }),
};
export const projectColumn: Column = { field: 'project', title: 'Project' };

/** Colours for the number of tolerated failures: 0 is a warning, and a negative number is an outage. */
export const toleranceSteps = steps([-1000, 'bad'], [0, 'warning'], [1, 'good']);

export const maintenanceTexts = texts(
  { value: 0, text: 'no', color: 'unknown' },
  { value: 1, text: '⚒ yes', color: 'neutral' },
);

export const runningTexts = texts(
  { value: 1, text: '✓ running', color: 'good' },
  { value: 0, text: '✗ not running', color: 'bad' },
);
