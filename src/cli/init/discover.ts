import { describeError, isPinMismatch } from '../../engine/errors.ts';
import { listLayersOf } from '../../model/watching/layers.ts';
import { serverTitles } from '../../protocols/lxd/api.ts';
import { shakeHands } from '../../protocols/tls/handshake.ts';
import { findAuthority } from '../trust/authority.ts';
import type { ConfiguredSources } from './configured-sources.ts';
import { discoverBmcs, type FoundBmc } from './discover-bmc.ts';
import { discoverCeph } from './discover-ceph.ts';
import { discoverBoards, discoverLxd } from './discover-lxd.ts';
import { discoverNodes, listMembersWithoutSmart } from './discover-nodes.ts';
import { discoverOvn, needsKeys } from './discover-ovn.ts';
import { chooseEndpoints } from './endpoints.ts';
import { saveOvnKeys } from './files.ts';
import type { Lookups } from './lookups.ts';
import type { LxdAccess } from './lxd-access.ts';
import { listMemberHosts } from './member-hosts.ts';
import { deadline, Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import { proposeLinks } from './propose-links.ts';
import type { Discovery } from './render.ts';

const TIMEOUT_MS = 120_000;

export interface Search {
  readonly access: LxdAccess;
  readonly bmcAddresses: readonly string[];
  /** Folder of the configuration. */
  readonly folder: string;
  readonly lookups: Lookups;
  readonly old: ConfiguredSources;
}

export async function discover(search: Search): Promise<Discovery> {
  const { access, folder, lookups } = search;
  process.stdout.write(`Reading ${access.endpoint}.\n`);
  const progress = new Progress();
  const lxd = await discoverLxd(access, progress).catch((error: unknown) => {
    const reason = describeError(error);
    throw isPinMismatch(reason) ? new Error(`${reason}: run "rackwatch trust"`) : error;
  });
  const { cephInstances, members, northbound: connection } = lxd;
  const layers = listLayersOf(lxd.layerUsers, { notMonitored: [], sources: [] }).map(({ layer }) => layer);
  const signal = deadline(TIMEOUT_MS);
  const hostsOfMembers = lxd.clustered
    ? [...listMemberHosts(lxd, access.endpoint).values()]
    : members.map(({ host, otherAddresses }) => (host ? [host, ...otherAddresses] : otherAddresses));
  const [endpoints, ceph, ovn, bmcs, nodes] = await Promise.all([
    progress.watch('members', chooseEndpoints({ access, lxd }, lookups)),
    progress.watch('Ceph', discoverCeph([...members, ...cephInstances], layers.includes('ceph'), lookups, signal)),
    progress.watch(
      'OVN',
      discoverOvn({ connection, isInUse: layers.includes('ovn'), members: hostsOfMembers, folder }, lookups),
    ),
    searchBmcs(search, progress),
    progress.watch('node_exporter', discoverNodes(lxd, access.endpoint, lookups)),
  ]);
  const withoutSmart = await listMembersWithoutSmart(nodes, lookups.readMetrics);
  const { missed } = progress;
  // Roles that are derived from a part of the devices can be wrong, and a later run would keep them.
  const hosts = missed.has('networks') || missed.has('links') || missed.has('uplinks') ? [] : lxd.hosts;
  const links = proposeLinks({ ...lxd, hosts, storage: ceph.addresses, bmcs: bmcs.map(({ address }) => address) });
  return { access, lxd, endpoints, ceph, ovn, bmcs, nodes, withoutSmart, links, missed };
}

export async function searchBmcs(
  { access, bmcAddresses, old }: Search,
  progress: Progress,
): Promise<readonly FoundBmc[]> {
  if (bmcAddresses.length === 0) return [];
  const boards = await discoverBoards(access, progress);
  const port = old.bmc?.defaults.protocol === 'ipmi' ? old.bmc.defaults.port : undefined;
  return progress.watch('BMCs', discoverBmcs(bmcAddresses, boards, deadline(TIMEOUT_MS), port));
}

/** Replaces the pin of a cluster with ACME by its CA and name, if they verify the pinned certificate. */
export async function preferAuthority(discovery: Discovery): Promise<Discovery> {
  const { access, lxd } = discovery;
  if (!lxd.acmeDomains || access.fingerprint === undefined) return discovery;
  const present = await shakeHands(access.endpoint);
  const authority = present.fingerprint === access.fingerprint && (await findAuthority(present, lxd.acmeDomains));
  return authority ? { ...discovery, access: { ...access, ...authority, fingerprint: undefined } } : discovery;
}

/** Takes the keys for OVN from the configuration of the server. They allow changes, so the user is asked first. */
export async function offerOvnKeys(
  discovery: Discovery,
  prompt: Prompt,
  folder: string,
  isRequested: boolean,
): Promise<Discovery> {
  const { lxd, ovn } = discovery;
  if (!lxd.ovnKeys || !needsKeys(ovn)) return discovery;
  const question = `Copy the OVN client key from the ${serverTitles[lxd.server]} configuration? It also gives write access to OVN.`;
  if (!isRequested && !(await prompt.offer(question, '--copy-ovn-key'))) return discovery;
  return { ...discovery, ovn: { ...ovn, tls: saveOvnKeys(lxd.ovnKeys, folder) } };
}

/** Drops what was found for the layers that the owner doesn't want to monitor. */
export function withoutLayers(discovery: Discovery, notMonitored: readonly string[]): Discovery {
  const { ceph, lxd, ovn } = discovery;
  return {
    ...discovery,
    lxd: notMonitored.includes('bgp') ? { ...lxd, routers: [] } : lxd,
    ceph: notMonitored.includes('ceph') ? { ...ceph, managers: [], exporters: [], monitors: [] } : ceph,
    ovn: notMonitored.includes('ovn') ? { northbound: [], southbound: [], tls: undefined } : ovn,
  };
}
