import { listLayersOf } from '../../model/layers.ts';
import { serverTitles } from '../../protocols/lxd/api.ts';
import { printable } from '../printable.ts';
import { discoverBmcs } from './discover-bmc.ts';
import { discoverCeph } from './discover-ceph.ts';
import { discoverLxd } from './discover-lxd.ts';
import { discoverOvn, needsKeys } from './discover-ovn.ts';
import type { LxdAccess } from './lxd-access.ts';
import { saveOvnKeys } from './ovn-keys.ts';
import type { Probes } from './probes.ts';
import type { Prompt } from './prompt.ts';
import { proposeLinks } from './propose-links.ts';
import { readRoles } from './read-roles.ts';
import { type Discovery, frrSettings } from './render.ts';

const TIMEOUT_MS = 120_000;

export interface Search {
  readonly access: LxdAccess;
  readonly bmcAddresses: readonly string[];
  /** Folder of the configuration. */
  readonly folder: string;
  readonly probes: Probes;
}

export async function discover({ access, bmcAddresses, folder, probes }: Search): Promise<Discovery> {
  const lxd = await discoverLxd(access, AbortSignal.timeout(TIMEOUT_MS), bmcAddresses.length > 0);
  const { cephInstances, members, northbound: connection } = lxd;
  const layers = listLayersOf(lxd.layerUsers, { notMonitored: [], sources: [] }).map(({ layer }) => layer);
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const [ceph, ovn, bmcs] = await Promise.all([
    discoverCeph([...members, ...cephInstances], layers.includes('ceph'), probes, signal),
    discoverOvn({ connection, isInUse: layers.includes('ovn'), members, folder }, probes),
    discoverBmcs(bmcAddresses, lxd.membersByBoardUuid, signal),
  ]);
  const links = proposeLinks({ ...lxd, storage: ceph.addresses, bmcs: bmcs.map(({ address }) => address) });
  return { access, lxd, ceph, ovn, bmcs, links };
}

/** Takes the keys for OVN from the configuration of the server. They allow changes, so the user is asked first. */
export async function offerOvnKeys(discovery: Discovery, prompt: Prompt, folder: string): Promise<Discovery> {
  const { lxd, ovn } = discovery;
  if (!lxd.ovnKeys || !needsKeys(ovn)) return discovery;
  const question = `Copy the client key for OVN from the configuration of ${serverTitles[lxd.server]}? It also allows changes of OVN.`;
  if (!(await prompt.offer(question, 'Yes (--yes).'))) return discovery;
  return { ...discovery, ovn: { ...ovn, tls: saveOvnKeys(lxd.ovnKeys, folder) } };
}

/** Proposes roles for BGP peers. This runs vtysh in the router containers, so the user is asked first. */
export async function offerRoles(discovery: Discovery, prompt: Prompt): Promise<Discovery> {
  if (discovery.lxd.routers.length === 0) return discovery;
  const names = printable(discovery.lxd.routers.map(({ name }) => name).join(', '));
  const question = `Run vtysh in ${names} (show commands only) to propose roles for their BGP peers?`;
  if (!(await prompt.offer(question, 'Yes (--yes).'))) return discovery;
  return { ...discovery, roles: await readRoles(frrSettings(discovery)) };
}
