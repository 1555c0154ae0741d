import type { FactsView } from '../../engine/insight.ts';
import type { Entity } from '../../sources/lxd/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { viewCluster } from '../cluster-view.ts';
import { thingOf } from '../things.ts';
import type { Message, Origin } from './event.ts';

/** Patterns for the types of warnings about missing features of the kernel, the host or dnsmasq. Most servers have some. */
export const featureWarnings: readonly string[] = [
  ...['.*CGroup.*', '.*AppArmor.*', 'SELinux.*', '.*netfilter.*', 'Missing virtiofsd', 'IPv6 networks.*'],
  'Instance type not operational',
];
const featureWarning = new RegExp(`^(${featureWarnings.join('|')})$`);

/** They fail for a mistyped command, and each day on a server without access to the internet. */
const minorOperations = ['Executing command', 'Showing console', 'Updating instance types'];

/** Failed operations and warnings of LXD or Incus. */
export const lxdMessages = (facts: FactsView): readonly Message[] =>
  facts.of(lxdFacts).flatMap(({ facts: { failedOperations = [], warnings = [] }, source = lxdFacts.source }) => [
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
            ...originOf(facts, entity, member),
            ...{ id: `${member} ${entity?.name} ${atMs}`, atMs, source, count },
            level: 'warning',
            text: text === '' ? type : `${type}: ${text}`,
            ...(type.includes('autostart') && { failedStart: { error: text, isNew: false } }),
          }),
        ),
      ),
  ]);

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
    case 'storage-pools':
      return { thing: thingOf('pool', name), name, member, part: 'storage' };
    default:
      return { thing: thingOf('server', name), name, member: name, part: 'members' };
  }
}
