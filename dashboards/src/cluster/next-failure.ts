import { outageText, texts } from '../kit/colors.ts';
import { componentColumn } from '../kit/components.ts';
import { job, memberColumn, memberOrNone, ofMembers, toleranceSteps } from '../kit/shared.ts';
import { table } from '../kit/table.ts';

const ofMembersOrNone = `${job}, ${memberOrNone}`;
const enoughTexts = texts({ value: 1, text: '✓ enough', color: 'good' }, { value: 0, text: '✗ lost', color: 'bad' });

const survives = (resource: string): string =>
  `min by (member) (rackwatch_survives_member_loss{${ofMembers}, resource=~"${resource}"})`;

export const redundancy = table({
  title: 'Redundancy',
  description: 'Number of further failures that each component tolerates. At 0, the next failure causes an outage.',
  queries: [
    `min by (component, member, name) (rackwatch_redundancy_faults_tolerated{${ofMembersOrNone}})`,
    `min by (component, member, name) (rackwatch_redundancy_current{${ofMembersOrNone}})`,
    `max by (component, member, name) (rackwatch_redundancy_expected{${ofMembersOrNone}})`,
    `max by (component, member, name) (rackwatch_redundancy_minimum{${ofMembersOrNone}})`,
  ],
  columns: [
    { field: 'Value #A', title: 'Spares', thresholds: toleranceSteps, mappings: outageText },
    componentColumn,
    memberColumn,
    { field: 'name', title: 'Name', width: 170 },
    { field: 'Value #B', title: 'Working' },
    { field: 'Value #C', title: 'Expected' },
    { field: 'Value #D', title: 'Needed' },
  ],
  sortBy: { title: 'Spares' },
});

export const lossOfServer = table({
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
    { field: 'Value #E', title: 'Instances' },
    { field: 'Value #A', title: 'Memory', mappings: enoughTexts },
    { field: 'Value #B', title: 'Data', mappings: enoughTexts },
    { field: 'Value #C', title: 'Quorums', mappings: enoughTexts },
    { field: 'Value #D', title: 'Gateways', mappings: enoughTexts },
  ],
});
