import { hasFindings, identityOf } from '../checks/framework/alert-series.ts';
import type { FaultDefinition } from '../checks/framework/definition.ts';
import {
  endedAlertsOf,
  heldAlertsOf,
  mergedAlerts,
  onProcess,
  perFile,
  RANK,
  recorded,
} from '../checks/framework/recordings.ts';
import { cluster, promql, type Recording, type Template, type Text } from '../checks/framework/template.ts';
import { faults } from '../checks/index.ts';
import { absenceMatcher } from '../checks/members/absence.ts';
import { speakers } from '../checks/watching/outage.ts';
import { prometheusDuration } from '../engine/units.ts';
import { timing } from '../model/timing.ts';

/* The rules that carry `rackwatch_alert` to the alerts. They judge nothing. See "How an alert is decided" in alerts/README.md. */

/** Without its own file, the others find no such series, and alerts notify as if there were no such rule. */
const recordedIn = (home: string, recording: Recording): Template =>
  perFile((file) => promql`${file === home ? recording : recording.name}`);

const ANSWERS = `{__name__=~"${[
  ...['rackwatch_target_up', 'rackwatch_collector_success', 'rackwatch_ceph_mon_reachable', 'ovn_db_up'],
  ...['dns_up', 'unbound_up', 'nsd_up', 'haproxy_up'],
].join('|')}"}`;

const missedAnswers = recorded(
  'instance:rackwatch_answers:missed',
  promql`
    group by (${cluster}, instance, sources) (${RANK}) * on (${cluster}, instance) group_left ()
    count by (${cluster}, instance) (${ANSWERS} == 0 and ignoring (instance, replica, job) ${ANSWERS} == 1)
    or 0 * group by (${cluster}, instance, sources) (${RANK} > 0)
  `,
  ['The number of answers that a replica lacks, and another one gets.'],
);

const cutOff = recordedIn(
  'rackwatch',
  recorded(
    'instance:rackwatch_answers:cut_off',
    promql`${missedAnswers} > on (${cluster}, sources) group_left () min by (${cluster}, sources) (${missedAnswers})`,
  ),
);

const ABSENCES = `ALERTS{${absenceMatcher}, alertstate="firing"}`;

const absentMembers = recordedIn(
  'lxd',
  recorded(
    'member:rackwatch_alert:away',
    promql`group by (${cluster}, away) (label_replace(${ABSENCES}, "away", "$1", "member", "(.*)") or label_replace(${ABSENCES}, "away", "*", "", ""))`,
    ['For the alerts of a second process, which reads neither LXD nor Incus.'],
  ),
);

const faultsOf = (file: string) => faults.filter((fault) => fault.alert.file === file && hasFindings(fault));

const alertLabels = perFile((file) => {
  const labels = new Set(faultsOf(file).flatMap((fault) => identityOf(fault) ?? []));
  return promql`${cluster}, alertname, ${[...labels].toSorted().join(', ')}`;
});

const onAlert = promql`on (${alertLabels})`;

const firstFailedScrape = `idelta(up[${prometheusDuration(timing.rules.keepDuringRestart)}]) == -1`;

const held = perFile((file) => {
  const name = heldAlertsOf(file);
  const aboutReach = faultsOf(file)
    .filter(({ alert }) => alert.isAboutReach)
    .map((fault) => fault.name);
  const matcher = `alert${aboutReach.length > 1 ? '=~' : '='}"${aboutReach.join('|')}"`;
  const all = `rackwatch_alert{rule_file="${file}"}`;
  const current =
    aboutReach.length === 0
      ? all
      : promql`${all} unless (rackwatch_alert{${matcher}} and on (${cluster}, instance) ${cutOff})`;
  return recorded(
    name,
    promql`
      label_replace(${current}, "alertname", "$1", "alert", "(.*)")
      or (${name} and ${onProcess} ${firstFailedScrape} or ${name} and ${onAlert} ALERTS{alertstate="firing"})
      and ${onProcess} up unless ${onProcess} ${RANK} > 0 unless on (${cluster}, sources) ${RANK} > 0
    `,
    [
      'What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series',
      'of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.',
    ],
  );
});

/** For the annotation `end_reason`. */
export const endedAlerts = perFile((file) =>
  recorded(
    endedAlertsOf(file),
    promql`
      max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="${file}"}, "alertname", "$1", "alert", "(.*)"))
      and ${onAlert} ALERTS{alertstate="firing"} unless ${onAlert} ${held}
    `,
    ['The firing alerts that no replica reports any more, with the reason.'],
  ),
);

const closing = perFile((file) => {
  const name = `${file}:rackwatch_alert:closing`;
  return recorded(name, promql`(${endedAlerts} unless ${name}) or 0 * ${endedAlerts}`, [
    '1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so',
    'the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.',
  ]);
});

const lastIfClosing = (series: Text) =>
  promql`last_over_time(${series}[${prometheusDuration(timing.rules.closing)}]) and ${onAlert} ${closing} == 1`;

const CARRIER_LABELS = 'alert, rule_file, sources, explained_by, away';

const merged: Template = {
  render(context) {
    const ofAll = promql`max without (instance, replica, job, ${CARRIER_LABELS}) (${held})`;
    const expr = promql`
      label_replace(${ofAll} and ${onAlert} (
      ${held}{explained_by="maintenance"}
      or ${held}{explained_by="cause"} unless on (${cluster}, instance) ${cutOff}
      or ${held}{explained_by!=""} and ${onProcess} (${speakers} or rackwatch_outage_info and on (${cluster}, outage) ALERTS{alertname="Outage"})
      or ${held} and on (${cluster}, away) ${absentMembers}
      ) unless ${onAlert} ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
      or ignoring (explained) ${ofAll}
      or ${lastIfClosing(mergedAlerts)} and on (${alertLabels}, explained) ALERTS{alertstate="firing"}
    `;
    return recorded(mergedAlerts.render(context), expr, [
      'The same for all replicas, with the label `explained` if another message covers the fault. A new label would',
      'end an alert, so one that has fired stays as it is.',
    ]).render(context);
  },
};

const perReplica = perFile((file) => {
  const names = faultsOf(file)
    .filter(({ alert }) => alert.isPerReplica)
    .map(({ name }) => name);
  const own = promql`${held}{alertname${names.length > 1 ? '=~' : '='}"${names.join('|')}"}`;
  return recorded(
    `${file}:rackwatch_alert:per_replica`,
    promql`max without (${CARRIER_LABELS}) (${own} or ${lastIfClosing(own)})`,
    ['The same for the alerts about one process, which keep its labels.'],
  );
});

/** The expression of an alert that has findings. */
export const selectFindings = ({ alert, name }: FaultDefinition): Template =>
  promql`${alert.isPerReplica ? perReplica : merged}{alertname="${name}"}`;
