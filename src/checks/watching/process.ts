import { thingOf } from '../../model/things.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { plural } from '../framework/finding.ts';
import { heldPerInstance } from '../framework/recordings.ts';
import { promql, template } from '../framework/template.ts';
import { rackwatchOverloaded } from './overload.ts';

const configLastReloadSuccessful = heldPerInstance(
  'instance:rackwatch_config_last_reload_successful:newest',
  'rackwatch_config_last_reload_successful',
);

const rackwatchConfigReloadFailed = defineFault({
  name: 'RackwatchConfigReloadFailed',
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    comment: ['Per replica, because each has its own configuration file.'],
    expr: promql`${configLastReloadSuccessful} == 0`,
    for: ['5m', 'time to correct a mistake and reload again'],
    summary: 'rackwatch has rejected its configuration',
    description: template`
      rackwatch at {{ $labels.instance }} has rejected its file at the last reload and still uses the old configuration.
      It would not start after a restart. rackwatch check --config FILE shows line and column of the mistake.
    `,
    dashboard: ['rackwatch-self', 'Errors of the process'],
  },
});

const rackwatchFaultCaught = defineFault({
  name: 'RackwatchFaultCaught',
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'info',
    comment: ['Per replica, because each process has its own log.'],
    expr: 'sum without (replica) (increase(rackwatch_uncaught_errors_total[1h])) > 0',
    keepFiringFor: false,
    summary: 'rackwatch has a bug, and continues',
    description: template`
      An unexpected error occurred in rackwatch at {{ $labels.instance }}. The process continues, but data of a target
      may be missing. Its log contains the stack trace.
    `,
    dashboard: ['rackwatch-self', 'Errors of the process'],
  },
});

const rackwatchLogLost = defineFault({
  name: 'RackwatchLogLost',
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    comment: ['Per replica, because each process has its own log.'],
    expr: 'sum without (replica) (increase(rackwatch_log_lines_dropped_total[15m])) > 0',
    keepFiringFor: false,
    summary: 'The log of rackwatch cannot be written',
    description: template`
      rackwatch at {{ $labels.instance }} continues without its log. The disk of the host is full, or the process that
      reads its standard error has stopped.
    `,
    dashboard: ['rackwatch-self', 'Errors of the process'],
  },
});

const rackwatchStateNotSaved = defineFault({
  name: 'RackwatchStateNotSaved',
  action: 'Check the state folder of rackwatch',
  stableText: 'rackwatch cannot use its state folder',
  check: {
    part: 'watching',
    find: ({ stateErrors: details = [] }) => {
      const text = `rackwatch cannot use its state folder: ${details[0]}`;
      return details.length === 0
        ? []
        : [{ state: 'degraded', thing: thingOf('program', 'rackwatch'), name: 'state folder', text, details }];
    },
  },
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['10m', 'rackwatch tries again at each change'],
    thingLabels: [],
    isPerReplica: true,
    summary: 'rackwatch cannot read or write its state',
    description: template`
      rackwatch at {{ $labels.instance }} cannot use its state folder. It may miss crashes and missing parts, and report
      accepted faults again. Its web UI and its log show the file and the reason.
    `,
    dashboard: ['rackwatch-self', 'Errors of the process'],
  },
});

const rackwatchStateLost = defineFault({
  name: 'RackwatchStateLost',
  action: 'Restore the state of rackwatch, or delete the invalid files',
  stableText: 'rackwatch has lost a part of its state',
  check: {
    part: 'watching',
    find({ invalidStateFiles: files = [] }) {
      if (files.length === 0) return [];
      const text = `rackwatch has lost a part of its state: it has set ${plural(files.length, 'invalid file')} aside`;
      const hint = 'Check older faults, stopped instances and hardware yourself, because it may not report them again';
      return [
        { state: 'degraded', thing: thingOf('program', 'rackwatch'), name: 'stored files', text, hint, details: files },
      ];
    },
  },
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    thingLabels: [],
    isPerReplica: true,
    summary: 'rackwatch has lost a part of its state',
    description: template`
      rackwatch at {{ $labels.instance }} has started without stored files whose content was invalid. It may no longer
      report earlier crashes and missing parts. Restore a backup, or delete the files that its web UI lists.
    `,
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});

const rackwatchReportNotSent = defineFault({
  name: 'RackwatchReportNotSent',
  action: 'Check Alertmanager with rackwatch doctor',
  stableText: 'rackwatch cannot send the weekly report',
  check: {
    part: 'watching',
    find: ({ reportError }) => {
      const text = `rackwatch cannot send the weekly report: ${reportError}`;
      return reportError
        ? [{ state: 'info', thing: thingOf('program', 'rackwatch'), name: 'weekly report', text }]
        : [];
    },
  },
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'info',
    for: ['60m', 'rackwatch tries again every minute, and a late report does no harm'],
    summary: 'rackwatch cannot send the weekly report',
    description: template`
      Alertmanager does not answer rackwatch, or has no suitable route for the weekly report. rackwatch doctor shows the
      reason. The report is sent after the repair.
    `,
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});

export const processFaults: readonly FaultDefinition[] = [
  rackwatchConfigReloadFailed,
  rackwatchFaultCaught,
  rackwatchLogLost,
  rackwatchOverloaded,
  rackwatchReportNotSent,
  rackwatchStateLost,
  rackwatchStateNotSaved,
];
