import { texts } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { job, memberColumn, memberOrNone, ofMembers, toleranceSteps } from '../kit/shared.ts';
import { table } from '../kit/table.ts';

const ofMembersOrNone = `${job}, ${memberOrNone}`;
const enoughTexts = texts({ value: 1, text: '✓ enough', color: 'good' }, { value: 0, text: '✗ lost', color: 'bad' });

const survives = (resource: string): string =>
  `min by (member) (rackwatch_survives_member_loss{${ofMembers}, resource=~"${resource}"})`;

export const nextFailure: Row = {
  title: 'Impact of the next failure',
  panels: [
    table({
      title: 'Redundancy',
      description:
        'Number of further failures that each component tolerates. At 0, the next failure causes an outage. Below 0, the component is already down.',
      queries: [
        `min by (component, member, name) (rackwatch_redundancy_faults_tolerated{${ofMembersOrNone}})`,
        `min by (component, member, name) (rackwatch_redundancy_current{${ofMembersOrNone}})`,
        `max by (component, member, name) (rackwatch_redundancy_expected{${ofMembersOrNone}})`,
        `max by (component, member, name) (rackwatch_redundancy_minimum{${ofMembersOrNone}})`,
      ],
      columns: [
        { field: 'Value #A', title: 'Tolerates', thresholds: toleranceSteps, width: 120 },
        { field: 'component', title: 'Component' },
        memberColumn,
        { field: 'name', title: 'Name' },
        { field: 'Value #B', title: 'Working', width: 70 },
        { field: 'Value #C', title: 'Expected', width: 90 },
        { field: 'Value #D', title: 'Needed', width: 80 },
      ],
      sortBy: { title: 'Tolerates' },
      width: 14,
      height: 11,
    }),
    table({
      title: 'Loss of a server',
      description:
        'Whether the cluster survives the loss of each member: the other members need memory for its instances, a copy of all data, quorums and gateways. The table ignores whether Ceph could recreate the lost copies, which is impossible with three servers and three copies.',
      queries: [
        survives('memory'),
        survives('storage_availability'),
        survives('.+_quorum'),
        survives('gateways'),
        `count by (member) (max by (project, name, member) ({__name__=~"(lxd|incus)_instance_info", ${job}}))`,
      ],
      columns: [
        memberColumn,
        { field: 'Value #E', title: 'Instances', width: 90 },
        { field: 'Value #A', title: 'Memory', mappings: enoughTexts },
        { field: 'Value #B', title: 'Data', mappings: enoughTexts },
        { field: 'Value #C', title: 'Quorums', mappings: enoughTexts },
        { field: 'Value #D', title: 'Gateways', mappings: enoughTexts },
      ],
      width: 10,
      height: 11,
    }),
  ],
};
