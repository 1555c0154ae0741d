import { stringify } from 'yaml';
import { alertsFolder, type LabelSet } from '../../alerts/shipped.ts';

const members = Array.from({ length: 40 }, (_, index) => `node${index + 1}`);
/** A member that is rebooted for an upgrade, so that everything on it is down. */
const UPGRADED = 'node17';
const FAULTY = 'node23';

/** Something that each member has, with its samples and its alert. */
interface Kind {
  readonly family: string;
  readonly series: (member: string) => LabelSet;
  readonly alert: LabelSet;
  /** Labels in `rackwatch_absence_info`; undefined if the series of the alert name the member. */
  readonly absenceLabels?: (member: string) => LabelSet;
}

const numberOf = (member: string): string => member.slice('node'.length);
const previousMember = (member: string): string => `node${Number(numberOf(member)) - 1}`;
const expected = { severity: 'warning', maintenance: 'expected' };
const session = { router: 'frr1', vrf: 'default' };

const kinds: readonly Kind[] = [
  {
    family: 'rackwatch_ceph_osd_up',
    series: (member) => ({ osd: numberOf(member), member, device_class: 'hdd' }),
    alert: { alertname: 'CephOsdDown', scope: 'member', component: 'ceph', severity: 'warning' },
  },
  {
    family: 'ovn_db_up',
    series: (member) => ({ db: 'southbound', server: `10.0.0.${numberOf(member)}:6642` }),
    alert: { alertname: 'OvnDatabaseServerDown', component: 'ovn', ...expected },
    absenceLabels: (member) => ({ server: `10.0.0.${numberOf(member)}:6642` }),
  },
  {
    family: 'lxd_link_up',
    series: (member) => ({ member: previousMember(member), device: 'bond-mesh01', role: 'mesh' }),
    alert: { alertname: 'MeshLinkDown', component: 'network', ...expected },
    absenceLabels: (member) => ({ member: previousMember(member), device: 'bond-mesh01' }),
  },
  {
    family: 'rackwatch_target_up',
    series: (member) => ({ source: 'frr', target: `frr-${member}` }),
    alert: { alertname: 'FrrRouterSilent', component: 'frr', ...expected },
    absenceLabels: (member) => ({ target: `frr-${member}` }),
  },
  {
    family: 'frr_bgp_peer_state',
    series: (member) => ({ ...session, afi: 'ipv4', peer: `172.17.0.${numberOf(member)}` }),
    alert: { alertname: 'BgpSessionDown', component: 'frr', ...expected },
    absenceLabels: (member) => ({ ...session, member: 'node1', peer: `172.17.0.${numberOf(member)}` }),
  },
];

/** A database server without a known member. */
const unknownServer = { db: 'southbound', server: '192.0.2.1:6642' };

const firingAlert = ({ absenceLabels, alert, series }: Kind, absent: string): LabelSet => {
  const { source: _, ...labels } = series(absent);
  return { ...labels, ...absenceLabels?.(absent), ...alert, alertstate: 'firing', absent };
};

/** Expected alerts: the upgrade, faults that it explains or may explain, and unrelated faults. */
export const firing = {
  maintenance: {
    alertname: 'MemberInMaintenance',
    alertstate: 'firing',
    absent: UPGRADED,
    component: 'lxd',
    member: UPGRADED,
    severity: 'none',
  } as LabelSet,
  explained: [
    ...kinds.map((kind) => firingAlert(kind, UPGRADED)),
    {
      ...unknownServer,
      ...expected,
      alertname: 'OvnDatabaseServerDown',
      alertstate: 'firing',
      component: 'ovn',
    } as LabelSet,
  ],
  faults: kinds.map((kind) => firingAlert(kind, FAULTY)),
};

const seriesOf = (name: string, labels: LabelSet): string =>
  `${name}{${Object.entries(labels)
    .map(([label, value]) => `${label}="${value}"`)
    .join(', ')}}`;

const inputOf = ({ absenceLabels, family, series }: Kind, member: string) => [
  { series: seriesOf(family, series(member)), values: [UPGRADED, FAULTY].includes(member) ? '1x4 0x25' : '1x30' },
  ...(absenceLabels
    ? [{ series: seriesOf('rackwatch_absence_info', { absent: member, ...absenceLabels(member) }), values: '1x30' }]
    : []),
];

/** Test for promtool with forty members, of which one is upgraded and another has the same faults without a reason. */
export const upgradeOfForty = (): string =>
  stringify({
    rule_files: ['lxd', 'ceph', 'ovn', 'frr', 'rackwatch', 'recording'].map(
      (name) => `${alertsFolder}rules/${name}.yml`,
    ),
    evaluation_interval: '1m',
    tests: [
      {
        interval: '1m',
        input_series: [
          ...kinds.flatMap((kind) => members.flatMap((member) => inputOf(kind, member))),
          ...members.map((member) => ({
            series: seriesOf('rackwatch_member_maintenance', { member }),
            values: member === UPGRADED ? '0x4 1x25' : '0x30',
          })),
          { series: seriesOf('ovn_db_up', unknownServer), values: '1x4 0x25' },
        ],
        promql_expr_test: [
          {
            // rackwatch is not scraped here, which causes another alert.
            expr: 'ALERTS{alertstate="firing", component!="rackwatch", severity!="critical"}',
            eval_time: '25m',
            exp_samples: [firing.maintenance, ...firing.explained, ...firing.faults].map((labels) => ({
              labels: seriesOf('ALERTS', labels),
              value: 1,
            })),
          },
        ],
      },
    ],
  });
