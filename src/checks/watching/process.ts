import { thingOf } from '../../model/things.ts';
import type { Check } from '../framework/check.ts';
import { type Counter, countsOf, totalOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { untilItsAlert } from '../framework/delay-rules.ts';
import { type Fault, plural } from '../framework/finding.ts';
import { rackwatchOverloaded } from './overload.ts';

const rackwatchConfigReloadFailed = defineFault({
  name: 'RackwatchConfigReloadFailed',
  action: 'Correct the mistake that rackwatch check shows, and reload rackwatch',
  delays: [untilItsAlert],
  metrics: ['rackwatch_config_last_reload_successful'],
  check: {
    part: 'watching',
    find({ process }) {
      const text = 'rackwatch has rejected its configuration, and still uses the old one';
      const hint = 'It would not start after a restart';
      const thing = thingOf('program', 'rackwatch', 'reload');
      return process?.hasRejectedConfig ? [{ state: 'degraded', thing, name: 'configuration', text, hint }] : [];
    },
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['5m', 'time to correct a mistake and reload again'],
    thingLabels: [],
    isPerReplica: true,
    dashboard: ['rackwatch-self', 'Errors of the process'],
  },
});

/** Reports errors of this process for a while after the last one. */
function checkErrors(
  kind: 'uncaughtErrors' | 'droppedLines',
  windowMinutes: number,
  fault: Omit<Fault, 'thing'>,
): Check {
  const counter: Counter = {
    counts: 'increase',
    windowMinutes,
    isOfRackwatch: true,
    read: ({ process }, visit) => visit([], process?.[kind]),
  };
  const thing = thingOf('program', 'rackwatch', 'errors');
  const find: Check['find'] = ({ counts }) => (countsOf(counts, counter).some(totalOf) ? [{ ...fault, thing }] : []);
  return { part: 'watching', counter, find };
}

const rackwatchFaultCaught = defineFault({
  name: 'RackwatchFaultCaught',
  action: 'Report this bug, with the stack trace from the log of rackwatch',
  reportsPastEvents: true,
  metrics: ['rackwatch_uncaught_errors_total'],
  check: checkErrors('uncaughtErrors', 60, {
    state: 'info',
    name: 'unexpected errors',
    text: 'rackwatch has had an unexpected error, and continues',
    hint: 'Data of a target may be missing',
  }),
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'info',
    thingLabels: [],
    isPerReplica: true,
    dashboard: ['rackwatch-self', 'Errors of the process'],
  },
});

const rackwatchLogLost = defineFault({
  name: 'RackwatchLogLost',
  action: 'Check the disk of the host of rackwatch, and the program that reads its log',
  reportsPastEvents: true,
  metrics: ['rackwatch_log_lines_dropped_total'],
  check: checkErrors('droppedLines', 15, { state: 'degraded', name: 'log', text: 'rackwatch cannot write its log' }),
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    thingLabels: [],
    isPerReplica: true,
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
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['10m', 'rackwatch tries again at each change'],
    thingLabels: [],
    isPerReplica: true,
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
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    thingLabels: [],
    isPerReplica: true,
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
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'info',
    for: ['60m', 'rackwatch tries again every minute, and a late report does no harm'],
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
