import type { KnownThing } from '../model/inventories/things.ts';
import type { FrrPeer } from '../sources/frr/facts.ts';
import type { InstanceFacts, LinkFacts } from '../sources/lxd/facts.ts';
import type { SwitchComponentFacts } from '../sources/switch/facts.ts';
import { thingId } from './things.ts';

export const instanceId = ({ name, project }: Pick<InstanceFacts, 'name' | 'project'>): string =>
  thingId('instance', project, name);

export const linkId = ({ device, member }: Pick<LinkFacts, 'device' | 'member'>): string =>
  thingId('link', member, device);

export const switchComponentId = (
  target: string,
  { kind, name }: Pick<SwitchComponentFacts, 'kind' | 'name'>,
): string => thingId(kind, target, name);

export const portId = (target: string, ifName: string): string => thingId('port', target, ifName);

export const sessionId = (router: string, { name, vrf }: Pick<FrrPeer, 'name' | 'vrf'>): string =>
  thingId('session', router, vrf, name);

export const missingThingId = ({ kind, name, source, target }: KnownThing): string =>
  thingId('missing', source, target, kind, name);
