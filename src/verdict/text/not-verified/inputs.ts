import type { CheckInput, WatchedTarget } from '../../../checks/framework/check.ts';
import { unique } from '../../../engine/lists.ts';
import { listMissingHostValues } from '../../../model/watching/not-verified/node-exporter.ts';
import type { Feature } from '../../../model/watching/not-verified/setup.ts';
import { listNotVerified } from '../../../model/watching/not-verified.ts';
import { listUnreported } from '../../../model/watching/unreported.ts';
import { KEYRING_REMEDY } from '../../../sources/ceph/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import type { FaultIndex } from '../../findings/fault-index.ts';
import { enumerateAll, type Gap } from './item.ts';

/* The inputs that a configured source doesn't deliver. */

export function listGaps(input: CheckInput, index: FaultIndex): readonly Gap[] {
  const { facts, hasSeen } = input;
  const gaps: Gap[] = [
    ...[...listMissingHostValues(facts), ...listNotVerified(facts, hasSeen)].map((item) => ({
      ...item,
      faults: index.ofInput(item.input),
    })),
    ...listRefused(input, index),
    ...listUnreportedValues(input, index),
    ...listSwitchedOff(input, index),
  ];
  gaps.push(...listIdle(input, index, gaps));
  return [...listUnscraped(input, index, gaps), ...gaps];
}

/** Omits the faults of the other gaps, for which Prometheus alone is no remedy. */
function listUnscraped({ setup }: CheckInput, index: FaultIndex, others: readonly Gap[]): readonly Gap[] {
  if (!setup || setup.isScraped()) return [];
  return [
    {
      source: 'rackwatch',
      reason: 'only Prometheus can judge these faults, and none scrapes rackwatch',
      remedy: 'run Prometheus with the files of `rackwatch configure`. It reports them as alerts',
      faults: index.withoutCheck.filter((fault) => !others.some(({ faults }) => faults.includes(fault))),
    },
  ];
}

const featuresIn = (state: Feature['state'], { setup }: CheckInput): readonly Feature[] =>
  setup?.features.filter((feature) => feature.state === state) ?? [];

/** Names every disabled collector, because checks can read its facts without declaring it. */
const listSwitchedOff = (input: CheckInput, index: FaultIndex): readonly Gap[] =>
  [...Map.groupBy(featuresIn('off', input), ({ source }) => source)].map(([source, features]) => {
    const names = enumerateAll(features.map(({ name }) => `\`${name}\``));
    const isInsight = source === 'insights';
    return {
      source,
      subject: `the data of the ${isInsight ? 'insight' : 'collector'}${features.length > 1 ? 's' : ''} ${names}`,
      reason: `the configuration switches ${features.length > 1 ? 'them' : 'it'} off`,
      remedy: `set ${features.length > 1 ? 'them' : 'it'} to true in \`${isInsight ? source : `sources.${source}.collectors`}\``,
      faults: features.flatMap(index.ofFeature),
    };
  });

/** An idle collector is often an optional second way to a value, so it only counts for faults without another one. */
const listIdle = (input: CheckInput, index: FaultIndex, others: readonly Gap[]): readonly Gap[] =>
  [...Map.groupBy(featuresIn('idle', input), ({ source }) => source)].map(([source, idle]) => {
    const running = featuresIn('on', input).filter((feature) => feature.source === source);
    const covered = new Set([...running.flatMap(index.ofFeature), ...others.flatMap(({ faults }) => faults)]);
    const lostWith = (feature: Feature) => index.ofFeature(feature).filter((fault) => !covered.has(fault));
    const names = idle.filter((feature) => lostWith(feature).length > 0).map(({ name }) => `\`${name}\``);
    return {
      source,
      reason: `the configuration has no settings for the collector${names.length > 1 ? 's' : ''} ${enumerateAll(names)}`,
      remedy: `add them to \`sources.${source}\`, as docs/guides/add-sources.md describes`,
      faults: unique(idle.flatMap(lostWith)),
    };
  });

/** Incus gives a viewer an empty stream and no error. If its settings are hidden, only the refused warnings reveal that. */
function mayLackEvents({ denied, refused, source, target, up }: WatchedTarget, { facts }: CheckInput): boolean {
  const isWithheld = facts.of(lxdFacts).find((server) => server.target === target)?.facts.eventsWithheld;
  return up && (refused.includes('events') || (source === 'incus' && (isWithheld ?? denied.includes('warnings'))));
}

const listUnexpected = ({ refused, withheld }: WatchedTarget): readonly string[] =>
  refused.filter((collector) => !withheld?.includes(collector));

function listRefused(input: CheckInput, index: FaultIndex): readonly Gap[] {
  const refusing = input.targets.filter((target) => target.up && listUnexpected(target).length > 0);
  const faultsOf = (source: string, collectors: readonly string[]) =>
    featuresIn('on', input)
      .filter((feature) => feature.source === source && collectors.includes(feature.name))
      .flatMap(index.ofFeature);
  return [
    ...[...Map.groupBy(refusing, ({ source }) => source)].map(([source, group]) => {
      const collectors = group.flatMap(listUnexpected);
      return {
        source,
        subject: `the data of ${enumerateAll(collectors)}`,
        reason: 'the rights of rackwatch or the release do not allow reading them',
        remedy: `grant the right or upgrade; \`rackwatch doctor --source ${source}\` shows the error of each collector`,
        faults: faultsOf(source, collectors),
      };
    }),
    ...input.targets.flatMap(({ source, up, withheld = [] }) =>
      (up ? withheld : []).map((collector) => ({
        source,
        subject: `the data of ${collector}`,
        reason: 'the server withholds them from an identity with limited permissions, which is not a fault',
        remedy: 'use a certificate with full access, if you need them',
        faults: faultsOf(source, [collector]),
      })),
    ),
    ...input.targets
      .filter((target) => mayLackEvents(target, input))
      .map(({ source }) => ({
        source,
        subject: 'why an instance has stopped, and failed operations such as a start',
        reason:
          'this identity may get no events, or only those of some projects. Without events, rackwatch cannot tell a crash from a ' +
          'requested stop. If an instance had run for an hour or served a port, each stop of more than about five minutes ' +
          'sends one warning, unless the instance has `user.rackwatch.may_stop=true`',
        remedy: 'use a certificate with full access',
        faults: faultsOf(source, ['events']),
      })),
  ];
}

const listUnreportedValues = ({ facts }: CheckInput, index: FaultIndex): readonly Gap[] =>
  listUnreported(facts).map(({ metrics, remedy, source, subject, target, what }) => ({
    source,
    subject: what,
    reason: `${target === 'cluster' ? source : target} does not report it with its settings`,
    // The command that creates the key would fill ten lines.
    remedy: subject === 'monitors_word' ? KEYRING_REMEDY : remedy,
    faults: index.ofMetrics(metrics),
  }));
