import type { FactsView } from '../../engine/insight.ts';
import { lookUp } from '../../engine/look-up.ts';
import { systemMessage } from '../../engine/plain-text.ts';
import type { Entity, InstanceFacts, InstanceStop } from '../../sources/lxd/facts.ts';
import { lxdFacts, OFFLINE_WARNING } from '../../sources/lxd/facts.ts';
import { viewCluster } from '../cluster-view.ts';
import { instancesByName } from '../instances/index-of-instances.ts';
import { hasEndedByItself } from '../instances/instances.ts';
import { knownList } from '../known-list.ts';
import { thingOf } from '../things.ts';
import type { Message, Origin } from './event.ts';

/** Patterns for the types of warnings about missing features of the kernel, the host or dnsmasq. Most servers have some. */
export const featureWarnings: readonly string[] = [
  ...['.*CGroup.*', '.*AppArmor.*', 'SELinux.*', '.*netfilter.*', 'Missing virtiofsd', 'IPv6 networks.*'],
  'Instance type not operational',
];
const featureWarning = new RegExp(`^(${featureWarnings.join('|')})$`);

/** A console fails with its client, and the update fails each day on a server without access to the internet. */
const minorOperations = ['Showing console', 'Updating instance types'];

/** Failed operations, warnings, changes and unrequested stops of LXD or Incus. */
export const lxdMessages = (facts: FactsView): readonly Message[] =>
  facts
    .of(lxdFacts)
    .flatMap(
      ({ facts: { changes = [], failedOperations = [], stops = [], warnings = [] }, source = lxdFacts.source }) => [
        ...changes.map(
          ({ action, at, entity, location }): Message => ({
            ...originOf(facts, entity, location),
            ...{ id: `${CHANGE} ${action} ${at}`, atMs: at, source },
            level: 'info',
            text: describeChange(action),
          }),
        ),
        ...stops.flatMap((stop) => describeEnd(facts, stop, source) ?? []),
        ...failedOperations.map(
          ({ at, description, entity, error, id, isNew = false, location }): Message => ({
            ...originOf(facts, entity, location),
            ...{ id: `${id} ${at}`, atMs: at, source },
            level: minorOperations.includes(description) ? 'info' : 'error',
            text: `${description} failed: ${error}`,
            ...(isFailedStart(description, error) && { failedStart: { error, isNew } }),
          }),
        ),
        ...warnings
          .filter(({ type }) => !featureWarning.test(type))
          .flatMap(({ member, messages = [], type }) =>
            messages.map(
              ({ atMs, count, entity, text }): Message => ({
                // The leader does not always name the offline member, and a failed replication belongs to no member.
                ...(!entity && (type === OFFLINE_WARNING || !member) ? ofCluster : originOf(facts, entity, member)),
                ...{ id: `${member} ${entity?.name} ${atMs}`, atMs, source, count },
                level: 'warning',
                text: text === '' ? type : `${type}: ${text}`,
                ...(type.includes('autostart') && { failedStart: { error: text, isNew: false } }),
              }),
            ),
          ),
      ],
    );

/** An operation can fail shortly before the stop that it causes is recorded. */
const MAX_FAILURE_LEAD_MS = 60_000;

/** Describes the last operation on a stopped instance that failed during or after the stop, including its error. */
export function describeLastFailure(facts: FactsView, instance: InstanceFacts): string | undefined {
  const { lastUsedAt = 0, name, project, requestedStopAtMs = 0, stoppedAtMs = 0 } = instance;
  const sinceMs = Math.max(1000 * lastUsedAt, Math.max(requestedStopAtMs, stoppedAtMs) - MAX_FAILURE_LEAD_MS);
  const failure = knownList(facts, lxdFacts, 'failedOperations')?.findLast(
    ({ at, description, entity }) =>
      at >= sinceMs &&
      entity?.kind === 'instances' &&
      entity.name === name &&
      entity.project === project &&
      !minorOperations.includes(description),
  );
  return failure && systemMessage(`${failure.description} failed: ${failure.error}`);
}

function describeEnd(
  facts: FactsView,
  { atMs, instance: name, reason }: InstanceStop,
  source: string,
): Message | undefined {
  const instance = instancesByName(facts).get(name);
  if (!instance || !hasEndedByItself({ ...instance, stopReason: reason })) return undefined;
  const origin = originOf(
    facts,
    { kind: 'instances', project: instance.project, name: instance.name },
    instance.member,
  );
  return { ...origin, id: `end ${atMs}`, atMs, source, level: 'info', text: 'The instance has stopped by itself' };
}

const CHANGE = 'change';

export const isChangeByUser = ({ id }: Pick<Message, 'id'>): boolean => id.startsWith(`${CHANGE} `);

const verbs: Readonly<Record<string, string>> = { updated: 'edited', shutdown: 'stopped', migrated: 'moved' };
const objects: Readonly<Record<string, string>> = {
  config: 'the configuration',
  'network-acl': 'the ACL',
  'network-forward': 'a forward',
  'network-load-balancer': 'a load balancer',
  'network-peer': 'a peering',
};

/** @param action such as `storage-pool-updated` */
function describeChange(action: string): string {
  const [, object = '', verb = ''] = /^(.+)-(\w+)$/.exec(action) ?? [];
  return `A user has ${lookUp(verbs, verb) ?? verb} ${lookUp(objects, object) ?? `the ${object.replace('-', ' ')}`}`;
}

/** The servers as a whole. */
const ofCluster: Origin = { thing: thingOf('database', 'cluster'), name: 'cluster', part: 'members' };

/** A restart can also fail while it stops the instance. */
const isFailedStart = (description: string, error: string): boolean =>
  description === 'Starting instance' ||
  (description === 'Restarting instance' && !/shutting down|Failed (to )?stop/.test(error));

function originOf(facts: FactsView, entity: Entity | undefined, location: string | undefined): Origin {
  // A standalone server has the location `none`.
  const member = location && location !== 'none' ? location : viewCluster(facts).members?.[0]?.name;
  const { kind, name = member ?? '', project = '' } = entity ?? {};
  const fullName = `${project}/${name}`;
  switch (kind) {
    case 'instances':
      return { thing: thingOf('instance', project, name), name: fullName, member, part: 'instances' };
    case 'networks':
      return { thing: thingOf('network', project, name), name: fullName, member, part: 'network' };
    case 'network-acls':
      return { thing: thingOf('acl', project, name), name: fullName, part: 'network' };
    case 'profiles':
      return { thing: thingOf('profile', project, name), name: fullName, part: 'instances' };
    case 'projects':
      return { thing: thingOf('project', name), name, part: 'instances' };
    case 'storage-pools':
      return { thing: thingOf('pool', name), name, member, part: 'storage' };
    default:
      return { thing: thingOf('server', name), name, member: name, part: 'members' };
  }
}
