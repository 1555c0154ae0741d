import { thingOf } from '../../model/things.ts';
import { alertingPrograms } from '../../model/watching/delivery.ts';
import type { CheckContext } from '../framework/check.ts';
import { defineFault } from '../framework/definition.ts';
import { actionWithHint, type Fault } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';

const titles = { prometheus: 'Prometheus', alertmanager: 'Alertmanager' };

function findOutdatedFiles({ runningFiles: files }: CheckContext): readonly Fault[] {
  const names = alertingPrograms.filter((program) => files?.[program] === 'outdated').map((program) => titles[program]);
  if (!files || names.length === 0) return [];
  return [
    {
      state: 'degraded',
      thing: thingOf('program', 'rackwatch', 'configuration'),
      name: 'configuration',
      text: `${names.join(' and ')} ${names.length > 1 ? 'run' : 'runs'} another configuration than rackwatch`,
      ...actionWithHint(`Run "${files.command}". Until then, alerts can be missing, or go to an old receiver`),
    },
  ];
}

/** Keeps the finding while Prometheus or Alertmanager doesn't answer, because it may come back with its old files. */
const untilCompared = awaitedIf(({ text }, { delivery, runningFiles: files }) => {
  if (!files) return true;
  const isUnknown = alertingPrograms.some((program) => files[program] === 'unknown' && text.includes(titles[program]));
  return isUnknown && delivery !== undefined && delivery.alertmanager !== 'unknown';
});

export const configurationNotApplied = defineFault({
  name: 'ConfigurationNotApplied',
  action: 'Run rackwatch configure',
  check: { part: 'watching', find: findOutdatedFiles, lacksInput: untilCompared },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['1h', 'time to finish a change or an upgrade'],
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});
