import { createHash } from 'node:crypto';
import type { ClusterValues } from '../../config/cluster-values.ts';
import { completeFacts, type FactsView } from '../../engine/insight.ts';
import type { Memory } from '../../engine/memory.ts';
import type { TargetView } from '../../engine/target.ts';
import { learnOwners } from '../../model/watching/outdated/addresses.ts';
import { withActualRoles } from '../../model/watching/outdated/roles.ts';
import type { OutdatedSetting } from '../../model/watching/outdated/setting.ts';
import { findOutdatedSettings } from '../../model/watching/outdated.ts';
import { type ConfigurableRole, configurableRoles, type FrrPeer, frrFacts } from '../../sources/frr/facts.ts';

const PEER_ROLE = 'peer_role';
const ADDRESS_OWNER = 'address_owner';

const noValues: ClusterValues = { roles: undefined, memberNames: [], addresses: new Map() };

/** Remembers what the values of the configuration have matched, which the facts no longer show once they are outdated. */
export class SettingMemory {
  readonly #memoryOf: (source: string, target: string) => Memory;
  readonly #values: ClusterValues;
  /** The stored form of each role. It has a digest of the role's entries, so that editing them ends what was learned. */
  readonly #storedRoles: ReadonlyMap<string, string>;

  constructor(memoryOf: (source: string, target: string) => Memory, values = noValues) {
    this.#memoryOf = memoryOf;
    this.#values = values;
    const digestOf = (role: ConfigurableRole) =>
      createHash('sha256').update(`${values.roles?.[role]}`).digest('hex').slice(0, 8);
    const used = configurableRoles.filter((role) => values.roles?.[role].length);
    this.#storedRoles = new Map(used.map((role) => [role, `${role} ${digestOf(role)}`]));
  }

  withActualRoles(facts: FactsView): FactsView {
    return withActualRoles(facts, this.#values.roles, (router) => {
      const stored = this.#memoryOf(frrFacts.source, router).get(PEER_ROLE);
      return (peer) => {
        const value = stored.get(idOf(peer));
        return value === undefined
          ? undefined
          : configurableRoles.find((role) => this.#storedRoles.get(role) === value);
      };
    });
  }

  findOutdated(facts: FactsView, views: readonly TargetView[]): readonly OutdatedSetting[] {
    return findOutdatedSettings(facts, views, this.#values, this.#ownMemory.get(ADDRESS_OWNER));
  }

  /** @param facts a result of `withActualRoles` */
  learn(facts: FactsView): void {
    this.#ownMemory.set(ADDRESS_OWNER, learnOwners(facts, this.#values, this.#ownMemory.get(ADDRESS_OWNER)));
    for (const router of facts.of(frrFacts)) {
      const { peers = [] } = completeFacts(router);
      // A bgpd that is starting has no peers yet.
      if (peers.length === 0) continue;
      const entries = new Map<string, string>();
      for (const peer of peers) {
        const value = this.#storedRoles.get(peer.role);
        if (value !== undefined && !peer.dynamic && peer.remoteAs !== peer.localAs) entries.set(idOf(peer), value);
      }
      this.#memoryOf(frrFacts.source, router.target).set(PEER_ROLE, entries);
    }
  }

  get #ownMemory(): Memory {
    return this.#memoryOf('rackwatch', '');
  }
}

const idOf = ({ name, vrf }: FrrPeer): string => `${vrf} ${name}`;
