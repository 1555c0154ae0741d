import { type Thing, thingOf } from '../../model/things.ts';
import type { OutdatedSetting } from '../../model/watching/outdated/setting.ts';
import { awaitsFirstRead } from '../framework/check.ts';
import { defineFault } from '../framework/definition.ts';
import { enumerate, type Fault, type Finding } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';

export const settingThing = ({ key }: OutdatedSetting): Thing => thingOf('program', 'rackwatch', key);

export const describeOutdated = ({ changes, key }: OutdatedSetting): string =>
  `${enumerate(changes)}, so ${key} is outdated`;

const toFault = (setting: OutdatedSetting): Fault => ({
  state: 'degraded',
  thing: settingThing(setting),
  name: setting.key,
  text: `${describeOutdated(setting)} (run "rackwatch init")`,
  plural: 'settings are outdated, and "rackwatch init" updates them',
  items: setting.changes,
});

export const configurationOutdated = defineFault({
  name: 'ConfigurationOutdated',
  action: 'Update NAME with rackwatch init',
  check: {
    part: 'watching',
    find: ({ outdated = [] }) => outdated.map(toFault),
    lacksInput: awaitedIf((_previous, { targets }) => targets.some(awaitsFirstRead)),
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['2m', 'same as FrrAllRoutersSilent, the fastest alert about a single source'],
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});

/**
 * Makes an outdated setting the cause of the findings that only follow from it. A daemon that is silent at its old
 * address is unknown, not down.
 */
export function explainByOutdated(
  findings: readonly Finding[],
  outdated: readonly OutdatedSetting[] = [],
): readonly Finding[] {
  const causes = new Map(outdated.flatMap((setting) => setting.things.map((thing) => [thing, setting] as const)));
  if (causes.size === 0) return findings;
  return findings.map((finding) => {
    const { part, possibleCauses = [], state, subject, thing } = finding;
    const setting = causes.get(thing);
    if (!setting) return finding;
    const mayBeFalseAlarm = state === 'degraded' && part !== 'watching' && subject.kind !== 'missing';
    return {
      ...finding,
      state: mayBeFalseAlarm ? 'unknown' : state,
      possibleCauses: [...new Set([settingThing(setting).id, ...possibleCauses])],
    };
  });
}
