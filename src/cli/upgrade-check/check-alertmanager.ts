import {
  formatMatcher,
  type InhibitRule,
  type Matcher,
  matchesPattern,
  readMatchers,
  type WithMatchers,
} from '../../protocols/prometheus/matchers.ts';
import { ADDITIONS_FILE } from '../configure/additions.ts';
import { extraMatchers, renamedAlerts } from './old-names.ts';

/** A change that this release needs in Prometheus or Alertmanager. */
export interface Change {
  /** Where to make the change: a position in a file, a silence or a scrape target. */
  readonly location: string;
  readonly reason: string;
  /** The new text for that location, or a description of it. */
  readonly suggestedLines: readonly string[];
}

interface Route extends WithMatchers {
  readonly receiver?: string;
  readonly routes?: readonly Route[];
}

export interface AlertmanagerConfig {
  readonly route?: Route;
  readonly inhibit_rules?: readonly InhibitRule[];
}

export interface Silence {
  readonly id: string;
  readonly status: { readonly state: string };
  readonly matchers: readonly {
    readonly name: string;
    readonly value: string;
    readonly isRegex: boolean;
    /** True by default: Alertmanager before 0.22 does not send it. */
    readonly isEqual?: boolean;
  }[];
}

export const mergeAdditions = (entries: string): string =>
  `the ${entries} of ${ADDITIONS_FILE}, from rackwatch configure --for existing`;

const RENAMED_REASON = 'the alert was renamed';

export const checkAlertmanager = (config: AlertmanagerConfig, silences: readonly Silence[]): readonly Change[] => [
  ...(config.route ? checkRoute(config.route) : []),
  ...(config.inhibit_rules ?? []).flatMap(checkInhibitRule),
  ...checkAbsentLabel(config.inhibit_rules ?? []),
  ...silences.filter(({ status }) => status.state !== 'expired').flatMap(checkSilence),
];

const checkRoute = (route: Route): readonly Change[] => [
  ...checkMatchers(readMatchers(route, ''), `alertmanager.yml: route to ${route.receiver ?? 'the receiver above it'}`),
  ...(route.routes ?? []).flatMap(checkRoute),
];

function checkInhibitRule(rule: InhibitRule, index: number): readonly Change[] {
  const location = `alertmanager.yml: inhibit_rules[${index}]`;
  return [
    ...checkMatchers(readMatchers(rule, 'source_'), `${location}.source_matchers`),
    ...checkMatchers(readMatchers(rule, 'target_'), `${location}.target_matchers`),
  ];
}

/** Requires an inhibition rule on the label `absent`. The rules of 0.1.0 cover planned reboots, but not failures. */
function checkAbsentLabel(rules: readonly InhibitRule[]): readonly Change[] {
  if (rules.some(({ equal }) => equal?.includes('absent'))) return [];
  return [
    {
      location: 'alertmanager.yml: inhibit_rules',
      reason:
        'no inhibition rule compares the label absent, so a failed member also sends notifications about its power and its gateways',
      suggestedLines: [mergeAdditions('inhibition rules')],
    },
  ];
}

function checkSilence({ id, matchers }: Silence): readonly Change[] {
  const parsed = matchers.map(({ isEqual = true, isRegex, name, value }): Matcher => {
    const operator = isRegex ? (isEqual ? '=~' : '!~') : isEqual ? '=' : '!=';
    return { label: name, operator, value };
  });
  return checkMatchers(parsed, `silence ${id}`);
}

const checkMatchers = (matchers: readonly Matcher[], location: string): readonly Change[] =>
  matchers.flatMap((matcher) => {
    const migrated = migrateMatcher(matcher);
    if (migrated === undefined) return [];
    return [{ location: `${location}: ${formatMatcher(matcher)}`, reason: RENAMED_REASON, suggestedLines: [migrated] }];
  });

/** Replaces old alert names in a matcher. Returns undefined if the matcher needs no change. */
export function migrateMatcher(matcher: Matcher): string | undefined {
  const { label, operator, value } = matcher;
  if (label !== 'alertname') return undefined;
  if (operator === '=' || operator === '!=') {
    const newName = renamedAlerts[value];
    if (newName === undefined) return undefined;
    const extra = operator === '=' ? extraMatchers[value] : undefined;
    return [formatMatcher({ ...matcher, value: newName }), ...(extra === undefined ? [] : [extra])].join(', ');
  }
  const migrated = migratePattern(value);
  return migrated === value ? undefined : formatMatcher({ ...matcher, value: migrated });
}

/** Replaces old alert names in a regex. If the regex matches an old name only by wildcard, appends the new name. */
function migratePattern(pattern: string): string {
  const neededRenames = Object.entries(renamedAlerts).filter(
    ([oldName, newName]) => matchesPattern(pattern, oldName) && !matchesPattern(pattern, newName),
  );
  return neededRenames.reduce((migrated, [oldName, newName]) => {
    if (matchesPattern(migrated, newName)) return migrated;
    const replaced = migrated.replace(new RegExp(`\\b${oldName}\\b`), newName);
    return matchesPattern(replaced, newName) ? replaced : `${migrated}|${newName}`;
  }, pattern);
}
