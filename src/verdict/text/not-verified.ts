import { sourcesOf } from '../../checks/framework/alert-inputs.ts';
import type { CheckInput, WatchedTarget } from '../../checks/framework/check.ts';
import type { FaultDefinition } from '../../checks/framework/definition.ts';
import { describeExceptions } from '../../checks/framework/describe-exceptions.ts';
import { enumerate, plural } from '../../checks/framework/finding.ts';
import { faults as allFaults } from '../../checks/index.ts';
import { groupBy } from '../../engine/list-at.ts';
import { instanceName, knownInstances } from '../../model/instances/index-of-instances.ts';
import { currentList } from '../../model/known-list.ts';
import { alertingPrograms } from '../../model/watching/delivery.ts';
import type { NotVerified } from '../../model/watching/not-verified/item.ts';
import { listMissingHostValues } from '../../model/watching/not-verified/node-exporter.ts';
import { describeUnreadHardware, listUncoveredServers } from '../../model/watching/not-verified/servers.ts';
import type { Feature } from '../../model/watching/not-verified/setup.ts';
import { listNotVerified } from '../../model/watching/not-verified.ts';
import { listUnreported } from '../../model/watching/unreported.ts';
import { cephFacts, KEYRING_REMEDY } from '../../sources/ceph/facts.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { type FaultIndex, type Faults, shippedFaults, sourcesOfFault } from '../findings/fault-index.ts';

export interface NotVerifiedItem extends Omit<NotVerified, 'input'> {
  /** The faults that can go unnoticed. */
  readonly alerts: readonly string[];
}

/** A missing input, and the faults that need it. Without a subject, it is only listed if one of them applies. */
interface Gap extends Omit<NotVerified, 'input' | 'subject'> {
  readonly subject?: string;
  readonly input?: NotVerified['input'];
  readonly faults: Faults;
}

/** The faults that apply to this cluster and lack an input, with one item per remedy. */
export function listAllNotVerified(input: CheckInput, index = shippedFaults): readonly NotVerifiedItem[] {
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
  const items: NotVerifiedItem[] = [];
  for (const gap of [...listUnscraped(input, index, gaps), ...gaps]) {
    if (gap.input && gap.faults.length > 0 && gap.faults.every(({ name }) => input.limits.isOff(name))) continue;
    // The model has seen the things that it names, such as drives, even if no source can judge them.
    const isSeen = gap.input && gap.subject;
    const faults = gap.faults.filter((fault) => isSeen || (hasSource(fault, input) && applies(fault, input)));
    if (gap.subject || faults.length > 0) items.push(toItem(gap, faults));
  }
  return mergeByRemedy([
    ...listUnprovedDelivery(input),
    ...listEditedFiles(input),
    ...listFaultsSwitchedOff(input),
    ...listExceptions(input),
    ...listUncoveredServers(facts, input.setup?.fleet ?? []).map((gap) => toItem(gap, [])),
    ...items,
    ...currentList(facts, cephFacts, 'refusedCommands').map((refusal) => ({ source: 'ceph', ...refusal })),
    ...listAbsentSources(input, index),
  ]);
}

const hasSource = (fault: FaultDefinition, { setup }: CheckInput): boolean =>
  sourcesOfFault(fault).some((source) => !setup?.absentSources.includes(source));

const applies = (fault: FaultDefinition, input: CheckInput): boolean =>
  !input.limits.isOff(fault.name) && (fault.applies?.(input) ?? true);

const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];

const enumerateAll = (names: readonly string[]): string => enumerate(unique(names), names.length);

const toItem = ({ reason, remedy, source, subject }: Omit<Gap, 'faults'>, faults: Faults): NotVerifiedItem => ({
  source,
  subject: subject ?? describeFaults(faults),
  reason,
  remedy,
  alerts: faults.map(({ name }) => name),
});

const MAX_SUBJECTS = 6;

function describeFaults(faults: Faults): string {
  const subjects = unique(faults.flatMap(({ subject }) => subject ?? [])).slice(0, MAX_SUBJECTS);
  if (subjects.length === 0) return enumerate(faults.map(({ name }) => name));
  const others = faults.filter(({ subject = '' }) => !subjects.includes(subject));
  return enumerateAll(others.length === 0 ? subjects : [...subjects, plural(others.length, 'other fault')]);
}

const mergeByRemedy = (items: readonly NotVerifiedItem[]): readonly NotVerifiedItem[] =>
  [...groupBy(items, ({ remedy }) => remedy)].map(([remedy, same]) => ({
    source: same[0]?.source ?? '',
    subject: unique(same.map(({ subject }) => subject)).join('; '),
    reason: enumerate(unique(same.map(({ reason }) => reason))),
    remedy,
    alerts: unique(same.flatMap(({ alerts }) => alerts)),
  }));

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

function listUnprovedDelivery({ delivery }: CheckInput): readonly NotVerifiedItem[] {
  const item = (reason: string, remedy: string) => [
    { source: 'rackwatch', subject: 'whether notifications can arrive', reason, remedy, alerts: [] },
  ];
  if (delivery?.alertmanager === 'unknown')
    return item(
      delivery.reason ?? '',
      'run Prometheus and Alertmanager with the current files of `rackwatch configure`, and check `links.alertmanager` and its login',
    );
  if (delivery?.scrapes === 'unknown')
    return item('only the running rackwatch knows whether Prometheus scrapes it', 'start rackwatch');
  if (delivery?.scrapes === 'waiting' || (delivery?.scrapes === 'works' && delivery.alertmanager === 'waiting'))
    return item('Prometheus or Alertmanager does not work yet, as just after a start', 'wait three minutes');
  return [];
}

const filesWithDigest = {
  alertmanager: { title: 'Alertmanager', file: 'alertmanager.yml' },
  prometheus: { title: 'Prometheus', file: 'rules/rackwatch.yml' },
};

function listEditedFiles({ runningFiles }: CheckInput): readonly NotVerifiedItem[] {
  if (!runningFiles) return [];
  return alertingPrograms
    .filter((program) => runningFiles[program] === 'unverified')
    .map((program) => {
      const { file, title } = filesWithDigest[program];
      return {
        source: 'rackwatch',
        subject: `whether ${title} has the current settings`,
        reason: `you have edited \`${file}\`, and the loaded version lacks the digest of the current configuration`,
        remedy: `move \`${file}\` away, run \`${runningFiles.command}\`, and repeat your edits in the new file`,
        alerts: [],
      };
    });
}

function listFaultsSwitchedOff({ limits }: CheckInput): readonly NotVerifiedItem[] {
  const faults = allFaults.filter(({ name }) => limits.isOff(name));
  if (faults.length === 0) return [];
  const subject = enumerateAll(faults.map(({ name }) => `\`${name}\``));
  const pronoun = faults.length > 1 ? 'them' : 'it';
  const remedy = `remove ${pronoun} from \`limits\`, and run \`rackwatch configure\``;
  return [
    toItem({ source: 'rackwatch', subject, reason: `the configuration switches ${pronoun} off`, remedy }, faults),
  ];
}

function listExceptions({ facts, limits }: CheckInput): readonly NotVerifiedItem[] {
  const hasOne = (instance: InstanceFacts) =>
    describeExceptions(instance, limits).some(({ status }) => status === 'applies');
  const names = knownInstances(facts)?.filter(hasOne).map(instanceName) ?? [];
  if (names.length === 0) return [];
  const subject = `some faults of ${enumerate(names)}`;
  const reason = 'keys below `user.rackwatch.` excuse them';
  return [
    { source: 'rackwatch', subject, reason, remedy: 'remove the keys that the page of the instance lists', alerts: [] },
  ];
}

/** Every cluster has servers, hardware and services. `layers` names the other sources that it needs. */
const listBasicSources = ({ facts }: CheckInput) => [
  { source: 'lxd', subject: 'the servers and their instances', remedy: 'configure `sources.lxd` or `sources.incus`' },
  {
    source: 'bmc',
    subject: `the hardware: ${describeUnreadHardware(facts)}`,
    remedy: 'configure `sources.bmc` with `rackwatch init --bmc RANGE`, if there is a BMC',
  },
  {
    source: 'probes',
    subject: 'whether clients can use the services',
    remedy: 'configure `sources.probes`, such as `{ derived: true, targets: [URL] }`',
  },
];

/** The probes that run in instances test no service. */
function isAbsent(source: string, { setup, targets }: CheckInput): boolean {
  const ofSource = targets.filter((target) => target.source === source);
  if (source === 'probes' && ofSource.length === 1 && ofSource[0]?.target === 'internet') return true;
  return sourcesOf(source).every((name) => setup?.absentSources.includes(name));
}

const listAbsentSources = (input: CheckInput, index: FaultIndex): readonly NotVerifiedItem[] =>
  listBasicSources(input)
    .filter(({ source }) => isAbsent(source, input))
    .map((basic) => {
      const faults = index.ofSource(basic.source).filter((fault) => !hasSource(fault, input) && applies(fault, input));
      return toItem(
        {
          ...basic,
          reason: input.targets.some(({ source }) => source === basic.source)
            ? 'no probe tests a service'
            : 'this needs its own source',
        },
        faults,
      );
    });

const featuresIn = (state: Feature['state'], { setup }: CheckInput): readonly Feature[] =>
  setup?.features.filter((feature) => feature.state === state) ?? [];

/** Names every disabled collector, because checks can read its facts without declaring it. */
const listSwitchedOff = (input: CheckInput, index: FaultIndex): readonly Gap[] =>
  [...groupBy(featuresIn('off', input), ({ source }) => source)].map(([source, features]) => {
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
  [...groupBy(featuresIn('idle', input), ({ source }) => source)].map(([source, idle]) => {
    const running = featuresIn('on', input).filter((feature) => feature.source === source);
    const covered = new Set([...running.flatMap(index.ofFeature), ...others.flatMap(({ faults }) => faults)]);
    const lostWith = (feature: Feature) => index.ofFeature(feature).filter((fault) => !covered.has(fault));
    const names = idle.filter((feature) => lostWith(feature).length > 0).map(({ name }) => `\`${name}\``);
    return {
      source,
      reason: `the configuration has no settings for the collector${names.length > 1 ? 's' : ''} ${enumerateAll(names)}`,
      remedy: `add them to \`sources.${source}\`, as the README of the source describes`,
      faults: unique(idle.flatMap(lostWith)),
    };
  });

/** Incus gives a viewer an empty stream and no error. If its settings are hidden, only the refused warnings reveal that. */
const mayLackEvents = ({ denied, refused, source, target, up }: WatchedTarget, { facts }: CheckInput): boolean =>
  up &&
  (refused.includes('events') ||
    (source === 'incus' &&
      (denied.includes('warnings') ||
        facts.of(lxdFacts).some((server) => server.target === target && server.facts.eventsWithheld))));

const listUnexpected = ({ refused, withheld }: WatchedTarget): readonly string[] =>
  refused.filter((collector) => !withheld?.includes(collector));

function listRefused(input: CheckInput, index: FaultIndex): readonly Gap[] {
  const refusing = input.targets.filter((target) => target.up && listUnexpected(target).length > 0);
  const faultsOf = (source: string, collectors: readonly string[]) =>
    featuresIn('on', input)
      .filter((feature) => feature.source === source && collectors.includes(feature.name))
      .flatMap(index.ofFeature);
  return [
    ...[...groupBy(refusing, ({ source }) => source)].map(([source, group]) => {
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
