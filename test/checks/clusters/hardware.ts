import type { BmcFacts } from '../../../src/sources/bmc/facts.ts';
import { type Answer, type Dice, type Faults, pick } from './dice.ts';
import { canLoseOne, type Members } from './members.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
type Supply = Mutable<BmcFacts['powerSupplies'][number]>;
type Fan = Mutable<BmcFacts['fans'][number]>;
type Component = Mutable<BmcFacts['components'][number]>;

export interface Server {
  /** Name of the BMC's target. */
  name: string;
  /** Name of the server. One server is not a member of LXD. */
  member: string;
  hasPower: boolean;
  supplies: Supply[];
  fans: Fan[];
  components: Component[];
  chassisFaults: string[];
}

export function createServers(dice: Dice, { members }: Members): Server[] {
  if (!dice.isTrue() && !dice.is('empty bay')) return [];
  const bays = dice.count(1, 2);
  const hasFans = dice.isTrue();
  const hasParts = dice.isTrue();
  const create = (name: string, member: string): Server => ({
    name,
    member,
    hasPower: true,
    chassisFaults: [],
    supplies: Array.from({ length: bays }, (_, bay) => ({
      id: `${bay}`,
      name: `PS${bay + 1}`,
      isPresent: true,
      hasFailed: false,
    })),
    fans: hasFans
      ? ['1', '2', '3', 'A'].map((fan, number) => ({
          name: `FAN${fan}`,
          number: `${number}`,
          hasSpeed: fan !== 'A',
          health: fan === 'A' ? 'absent' : 'ok',
        }))
      : [],
    components: hasParts
      ? (['drive', 'memory', 'controller', 'system'] as const).map((kind) => ({
          kind,
          id: `${kind}0`,
          name: kind,
          health: 'ok' as const,
        }))
      : [],
  });
  const servers = members.map(({ name }) => create(name, name));
  if (dice.is('empty bay'))
    for (const { supplies } of servers) supplies.splice(1, 1, { id: '1', name: 'PS2', isPresent: false });
  return dice.isTrue() ? [...servers, create('attic', 'attic')] : servers;
}

export const answerOfBmcs = (servers: readonly Server[], { members }: Members): Answer<BmcFacts>[] =>
  servers.map((server): Answer<BmcFacts> => {
    const { chassisFaults, components, fans, hasPower, member, name, supplies } = server;
    const powerOn = hasPower && members.find(({ name }) => name === member)?.hasPower !== false;
    const isCritical = fans.some(({ health }) => health === 'critical');
    const readFans = powerOn ? fans : fans.map((fan) => ({ ...fan, hasSpeed: false, health: 'critical' as const }));
    return {
      target: name,
      facts: {
        member,
        address: `bmc-of-${name}`,
        reachable: true,
        powerOn,
        chassisFaults,
        powerSupplies: supplies,
        redundancies: [],
        fans: readFans,
        faultySensors: readFans.flatMap(({ health, name, number }) =>
          health === 'critical' ? [{ name, number, health, thresholds: {} }] : [],
        ),
        components,
        worstSensorState: isCritical || !powerOn ? 'critical' : 'ok',
      },
    };
  });

const breakSupply =
  (check: string, state: Partial<Supply>) =>
  (servers: Server[], dice: Dice): string | undefined => {
    const server = pick(dice, servers);
    const supply =
      server &&
      pick(
        dice,
        server.supplies.filter(({ isPresent }) => isPresent),
      );
    if (supply) Object.assign(supply, state);
    return supply && `${check} supply.${server.name}.${supply.id}`;
  };

const breakPart =
  (check: string, kind: Component['kind'], health: Component['health']) =>
  (servers: Server[], dice: Dice): string | undefined => {
    const server = pick(dice, servers);
    const part = server?.components.find((component) => component.kind === kind);
    if (!server || !part || health === undefined) return undefined;
    part.health = health;
    return `${check} part.${server.name}.${kind}.${part.id}`;
  };

export const serverFaults: Faults<Server[]> = {
  'a power supply has failed': breakSupply('BmcPsuFailed', { hasFailed: true }),
  'a power supply has no input': breakSupply('BmcPsuInputLost', { isInputLost: true }),
  'a power supply predicts its failure': breakSupply('BmcPsuFailurePredicted', { isFailurePredicted: true }),
  'a drive has failed': breakPart('BmcDriveUnhealthy', 'drive', 'critical'),
  'a memory module has a warning': breakPart('BmcPartUnhealthy', 'memory', 'warning'),
  'a controller has failed': breakPart('BmcPartUnhealthy', 'controller', 'critical'),
  'a server is unhealthy as a whole': breakPart('BmcSystemUnhealthy', 'system', 'warning'),
  'a fan is too slow': (servers, dice) => {
    const server = pick(dice, servers);
    const fan = server?.fans.find(({ hasSpeed }) => hasSpeed);
    if (!server || !fan) return undefined;
    fan.health = 'critical';
    return `BmcSensorCritical fan.${server.name}.${fan.name}`;
  },
  'a chassis reports a fault': (servers, dice) => {
    const server = pick(dice, servers);
    server?.chassisFaults.push('cooling');
    return server && `BmcChassisFault chassis.${server.name}.cooling`;
  },
  'a server that is no member is off': (servers) => {
    const server = servers.find(({ member }) => member === 'attic');
    if (server) server.hasPower = false;
    return server && `BmcPoweredOff server.${server.name}`;
  },
};

/** Faults that also depend on the members. */
export const powerFaults: Faults<{ readonly members: Members; readonly servers: readonly Server[] }> = {
  'a member has lost its power': ({ members: { members }, servers }, dice) => {
    const member = canLoseOne(members) ? pick(dice, members) : undefined;
    if (member) member.hasPower = false;
    return member && `${servers.length > 0 ? 'BmcPoweredOff' : 'MemberOffline'} server.${member.name}`;
  },
};
