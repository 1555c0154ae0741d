import { plural } from '../../checks/framework/finding.ts';
import {
  type FailureImpact,
  listRedundancy,
  predictNextFailure,
  type Redundancy,
} from '../../model/redundancy/next-failure/next-failure.ts';
import { describeMemberLoss, describeOsdLoss } from '../../model/redundancy/next-failure/next-failure-text.ts';
import type { Component } from '../../model/redundancy/services/service.ts';
import type { States } from '../../verdict/incidents/states/states.ts';
import { Card, Mark, State } from '../components/basics.tsx';
import { countColumn } from '../components/columns.tsx';
import { type Column, Table } from '../components/table.tsx';
import { type Page, usePage } from '../context.ts';

const titles: Readonly<Record<Component, string>> = {
  psu: 'Power supplies',
  fan: 'Fans',
  bond_leg: 'Bond links',
  mesh_link: 'Mesh links',
  switch: 'Switches',
  ceph_mon: 'Ceph monitors',
  ceph_mgr: 'Ceph managers',
  ceph_mds: 'Ceph metadata servers',
  ceph_osd_host: 'Servers with OSDs',
  ovn_nb: 'OVN northbound servers',
  ovn_sb: 'OVN southbound servers',
  ovn_northd: 'ovn-northd',
  ovn_gateway: 'Gateways',
  lxd_voter: 'Database voters',
  vrrp_backup: 'VRRP routers',
  bgp_transit: 'Providers',
  anycast_origin: 'Anycast origins',
  backend: 'Backend servers',
};

const titleOf = ({ component }: Redundancy): string => titles[component as Component];

const columns = (states: States): readonly Column<Redundancy>[] => [
  {
    title: 'Component',
    value: titleOf,
    cell: (row) => [
      titleOf(row),
      <span class="soft"> {[row.member, row.title ?? row.name].filter(Boolean).join(' ')}</span>,
    ],
  },
  {
    title: 'Failures tolerated',
    key: 'may-fail',
    value: (row) => row.faults_tolerated,
    cell(row) {
      const look = states.ofSpare(row);
      return <State look={look}>{look === 'ok' ? row.faults_tolerated : look === 'broken' ? 'outage' : 'none'}</State>;
    },
  },
  countColumn('Working', ({ current, expected }) => [current, Math.max(current, expected)], {}),
  { title: 'Needed', kind: 'number', isExtra: true, value: ({ minimum }) => minimum },
];

const impacts = new WeakMap<Page['result'], FailureImpact>();
const MAX_LOSSES = 40;

/** How many failures each component tolerates, and what the loss of a server or an OSD would break. */
export function RedundancyTables() {
  const { app, onlyServer, result, states } = usePage();
  const impact = impacts.get(result) ?? app.evaluator.failureImpact(result.input);
  impacts.set(result, impact);
  const rows = listRedundancy(impact.rows).filter(({ expected }) => !onlyServer || expected > 1);
  const { known, member_loss: members, osd_loss: osds, redundancy: atRisk } = predictNextFailure(impact);
  if (!known) return null;
  // One server can still have two power supplies, or a bond.
  if (onlyServer) return <Table id="next-failure" title="Redundancy" rows={rows} columns={columns(states)} />;
  const losses = [...members.map(describeMemberLoss), ...osds.map(describeOsdLoss)];
  const summary =
    atRisk.length === 0
      ? `${rows.length === 1 ? 'The component' : `Each of the ${rows.length} components`} can tolerate a failure.`
      : `${atRisk.length} of ${plural(rows.length, 'component')} cannot tolerate another failure.`;
  return (
    <>
      <Card title="Impact of the next failure" id="next-failure">
        <ul class="rows compact spread">
          {losses.slice(0, MAX_LOSSES).map((text) => (
            <li>
              <Mark look="info" />
              {text}
            </li>
          ))}
          {losses.length > MAX_LOSSES && <li class="soft">and {losses.length - MAX_LOSSES} more</li>}
          {losses.length === 0 && (
            <li>
              <Mark look={impact.losses.length === 0 ? 'unknown' : 'ok'} />
              {impact.losses.length === 0
                ? 'The effect of losing a server is not known.'
                : 'The cluster tolerates the loss of any one server and any one OSD.'}
            </li>
          )}
        </ul>
      </Card>
      <Table id="redundancy" title="Redundancy" aside={summary} rows={rows} columns={columns(states)} />
    </>
  );
}
