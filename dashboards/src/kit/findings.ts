import { texts } from './colors.ts';
import type { SizedPanel } from './panels.ts';
import { orNoRow } from './query.ts';
import { alertColumn, job, memberColumn, memberOrNone } from './shared.ts';
import { table } from './table.ts';

interface FindingsOptions {
  readonly title: string;
  readonly description: string;
  readonly part?: string;
  /** Whether the dashboard has a variable for members. */
  readonly ofMember?: boolean;
  /** Whether to omit faults that are caused by another fault. */
  readonly causesOnly?: boolean;
}

const THING = 'cluster, check, thing';

/** A table of the current findings with their start times. The name of each check links to its runbook. */
export function findings({ causesOnly, description, ofMember, part, title }: FindingsOptions): SizedPanel {
  const selected = [job, ...(part ? [`part="${part}"`] : []), ...(ofMember ? [memberOrNone] : [])].join(', ');
  const faults = `max by (${THING}, name, member, state) (rackwatch_finding{${selected}, state=~"broken|degraded"})`;
  const shownFaults = causesOnly ? `(${faults} unless on(${THING}) rackwatch_finding_cause_info{${job}})` : faults;
  const since = `max by (${THING}) (rackwatch_finding_since_timestamp_seconds{${job}}) * 1000`;
  return table({
    title,
    description,
    queries: [orNoRow(`${shownFaults} * on(${THING}) group_left() ${since}`, `rackwatch_verdict{${job}}`, 'name')],
    columns: [
      { field: 'state', title: 'State', width: 100 },
      { field: 'name', title: 'Name' },
      { ...alertColumn, field: 'check', title: 'Fault' },
      { ...memberColumn, width: 120 },
      {
        field: 'Value',
        title: 'Since',
        unit: 'dateTimeFromNow',
        mappings: texts({ value: 0, text: '–', color: 'good' }),
      },
    ],
    sortBy: { title: 'State' },
    width: 24,
    height: 6,
  });
}

export const FAULTS_TITLE = 'Faults';

/** A row with the findings of one part of the cluster. */
export const findingsOf = (part: string, subjects: string, ofMember = false) => ({
  title: FAULTS_TITLE,
  panels: [findings({ title: FAULTS_TITLE, description: `Current faults of ${subjects}.`, part, ofMember })],
});
