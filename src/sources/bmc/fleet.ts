import { BlockList, isIP } from 'node:net';
import { SourceError } from '../../engine/errors.ts';
import type { DiscoveredAddress, TargetSpec } from '../../engine/source.ts';
import { normalizeHost } from '../../protocols/address.ts';
import type { BmcConfig, BmcTargetConfig } from './config.ts';
import type { BmcTarget } from './target.ts';

type Fleet = BmcConfig['fleet'];
type OpenTarget = (login: BmcConfig['defaults'], target: BmcTargetConfig) => TargetSpec<BmcTarget>;

/** Maximum number of probed BMCs with an open session. Beyond it, the least recently probed one is closed. */
const MAX_OPEN_BMCS = 2000;

/**
 * BMCs that are read through `/probe`. The credentials of a module are only used for configured addresses and ranges,
 * because any host that rackwatch logs in to could obtain the password or its hash.
 */
export class ProbedBmcs {
  readonly #fleet: Fleet;
  readonly #openTarget: OpenTarget;
  readonly #allowedRanges = new BlockList();
  readonly #targets = new Map<string, TargetSpec<BmcTarget>>();

  constructor(fleet: Fleet, openTarget: OpenTarget) {
    this.#fleet = fleet;
    this.#openTarget = openTarget;
    for (const { address, family, prefix } of fleet.allow.map(parseRange))
      this.#allowedRanges.addSubnet(address, prefix, family);
  }

  /** @throws SourceError forbidden, not_found */
  probe(host: string, module: string): TargetSpec<BmcTarget> {
    const address = normalizeHost(host);
    const key = `${module} ${address}`;
    const spec = this.#targets.get(key) ?? this.#create(address, module);
    // A Map keeps insertion order, so reinserting a target marks it as the most recently used.
    this.#targets.delete(key);
    this.#targets.set(key, spec);
    this.#evict();
    return spec;
  }

  discover(): readonly DiscoveredAddress[] {
    return this.#fleet.members;
  }

  retryLogins(): void {
    for (const { client } of this.#targets.values()) client.bmc.retryLogin();
  }

  async close(): Promise<void> {
    await Promise.all([...this.#targets.values()].map(({ client }) => client.bmc.close()));
    this.#targets.clear();
  }

  #create(address: string, module: string): TargetSpec<BmcTarget> {
    const login = Object.hasOwn(this.#fleet.modules, module) ? this.#fleet.modules[module] : undefined;
    if (!login) throw new SourceError('not_found', `bmc has no module "${module}" under fleet.modules`);
    const entry = this.#fleet.members.find((member) => normalizeHost(member.address) === address);
    if (!entry && !this.#isAllowed(address)) throw new SourceError('forbidden', describeRefusal(address));
    return this.#openTarget(login, { member: entry?.member ?? address, address: entry?.address ?? address });
  }

  #isAllowed(address: string): boolean {
    const family = isIP(address);
    // An IPv6 address with a zone id (`%eth0`) only has a meaning on this host, so no range includes it.
    return family !== 0 && !address.includes('%') && this.#allowedRanges.check(address, family === 6 ? 'ipv6' : 'ipv4');
  }

  #evict(): void {
    const [oldest] = this.#targets;
    if (this.#targets.size <= MAX_OPEN_BMCS || !oldest) return;
    this.#targets.delete(oldest[0]);
    void oldest[1].client.bmc.close();
  }
}

function describeRefusal(address: string): string {
  const problem = `${address} is neither listed nor in a range of bmc's fleet.allow`;
  const family = isIP(address);
  return family === 0 ? problem : `${problem}; to allow it: allow: [${address}/${family === 6 ? 128 : 32}]`;
}

function parseRange(range: string) {
  const [address = '', prefix] = range.split('/');
  return { address, prefix: Number(prefix), family: isIP(address) === 6 ? 'ipv6' : 'ipv4' } as const;
}
