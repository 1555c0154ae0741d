import type { ConfiguredAddress } from '../../../config/cluster-values.ts';
import type { FactsView } from '../../../engine/insight.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import { knownDatabases } from '../../network/ovn-voters.ts';
import { hostOf } from '../../redundancy/survival/server-members.ts';
import { isFresh } from '../../storage/ceph-layout.ts';
import { thingId } from '../../things.ts';

/** An address at which the cluster says that a daemon runs. */
export interface Place {
  readonly host: string;
  readonly member: string | undefined;
  readonly works: boolean;
}

/** What rackwatch knows about one list of addresses in the configuration. */
export interface AddressList {
  /** Undefined if the address has not been asked. */
  answers(address: ConfiguredAddress): boolean | undefined;
  /** Ids of the things that get a finding if the address does not answer. */
  thingsOf(address: ConfiguredAddress): readonly string[];
  /** Id of the target, if it cannot be read at all. */
  readonly unreadTarget?: string | undefined;
  /** Undefined if the system does not list its daemons. They are then assumed to run on the members. */
  readonly places?: readonly Place[] | undefined;
}

const ofMemberTargets =
  (source: string) =>
  (facts: FactsView): AddressList => ({
    answers: ({ member }) => facts.reachability({ source }).find(({ target }) => target === member)?.up,
    thingsOf: ({ member = '' }) => [thingId('target', source, member)],
  });

function ofEndpoints(facts: FactsView): AddressList {
  const silent = facts.of(lxdFacts).find((target) => target.facts.silentEndpoints)?.facts.silentEndpoints;
  return {
    answers: ({ name }) => silent?.every((endpoint) => new URL(endpoint).host !== name),
    thingsOf: () => [],
  };
}

function ofMonitors(facts: FactsView): AddressList {
  const ceph = facts.of(cephFacts)[0]?.facts ?? {};
  const monitors = ceph.mons?.mons;
  const listed = monitors?.filter(({ inQuorum }) => inQuorum !== undefined) ?? [];
  const find = ({ host, name }: ConfiguredAddress) =>
    monitors?.find((monitor) => monitor.name === name || monitor.address === host);
  return {
    // The source omits a silent monitor that the cluster does not list.
    answers: (address) => monitors && find(address)?.reachable === true,
    thingsOf: ({ name }) => [thingId('mon', name)],
    places: listed.map(({ address = '', inQuorum, member }) => ({ host: address, member, works: inQuorum === true })),
  };
}

/** A manager reports no address, but usually shares its host with a monitor or an OSD. */
function ofManagers(facts: FactsView): AddressList {
  const ceph = facts.of(cephFacts)[0]?.facts ?? {};
  const daemons = [...(ceph.osds ?? []), ...(ceph.mons?.mons ?? [])];
  const hosts = new Map(daemons.filter(({ address }) => address).map(({ address, member }) => [member, address]));
  const listed = isFresh(ceph) ? ceph.mgrs : undefined;
  return {
    answers({ host }) {
      const answer = ceph.managers?.find(({ manager }) => hostOf(manager) === host);
      return answer && answer.state !== 'unavailable' && !answer.isSilent;
    },
    thingsOf: () => [],
    unreadTarget: listed ? undefined : thingId('target', cephFacts.source, 'cluster'),
    places: listed?.map(({ active, member }) => ({
      host: hosts.get(member) ?? '',
      member,
      works: active !== undefined,
    })),
  };
}

const ofDatabase =
  (db: 'northbound' | 'southbound') =>
  (facts: FactsView): AddressList => {
    const { members, servers = [] } = knownDatabases(facts).find((database) => database.db === db) ?? {};
    return {
      answers: ({ name }) => servers.find(({ server }) => server === name)?.up,
      thingsOf: ({ name }) => [thingId(db, name)],
      unreadTarget: servers.some(({ up }) => up) ? undefined : thingId('target', ovnFacts.source, 'ovn'),
      places: members?.map(({ address, isInContact }) => ({
        host: hostOf(address),
        member: undefined,
        works: isInContact,
      })),
    };
  };

/** By the key of the list. */
export const addressLists: Readonly<Record<string, (facts: FactsView) => AddressList>> = {
  'sources.lxd.endpoints': ofEndpoints,
  'sources.incus.endpoints': ofEndpoints,
  'sources.node.targets': ofMemberTargets('node'),
  'sources.ceph.monitors': ofMonitors,
  'sources.ceph.managers': ofManagers,
  'sources.ovn.vswitches': ofMemberTargets(ovnFacts.source),
  'sources.ovn.northbound': ofDatabase('northbound'),
  'sources.ovn.southbound': ofDatabase('southbound'),
};
