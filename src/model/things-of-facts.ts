import type { ServerFacts } from '../sources/dns/facts.ts';
import type { FrrPeer } from '../sources/frr/facts.ts';
import type { InstanceFacts, LinkFacts } from '../sources/lxd/facts.ts';
import type { SwitchComponentFacts } from '../sources/switch/facts.ts';
import type { KnownThing } from './inventories/things.ts';
import type { Thing } from './things.ts';
import { thingOf } from './things.ts';

export const instanceThing = ({ name, project }: Pick<InstanceFacts, 'name' | 'project'>): Thing =>
  thingOf('instance', project, name);

export const linkThing = ({ device, member }: Pick<LinkFacts, 'device' | 'member'>): Thing =>
  thingOf('link', member, device);

export const switchComponentThing = (
  target: string,
  { kind, name }: Pick<SwitchComponentFacts, 'kind' | 'name'>,
): Thing => thingOf(kind, target, name);

export const portThing = (target: string, ifName: string): Thing => thingOf('port', target, ifName);

export const sessionThing = (router: string, { name, vrf }: Pick<FrrPeer, 'name' | 'vrf'>): Thing =>
  thingOf('session', router, vrf, name);

export const missingThing = ({ kind, name, source, target }: KnownThing): Thing =>
  thingOf('missing', source, target, kind, name);

export const programThing = (program: string, { name, project }: Pick<InstanceFacts, 'name' | 'project'>): Thing =>
  thingOf('program', program, project, name);

export const dnsThing = ({ name, project, role }: ServerFacts): Thing => thingOf('dns', role, project, name);
