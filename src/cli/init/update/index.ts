import { serverTitles } from '../../../protocols/lxd/api.ts';
import type { ConfigFile } from '../config-file.ts';
import { configuredAccess } from '../configured-access.ts';
import type { Search } from '../discover.ts';
import { askEndpoint } from '../endpoints.ts';
import { withNewKey } from '../keys/connections.ts';
import type { Prompt } from '../prompt.ts';
import type { Discovery } from '../render.ts';
import { findMovedBmcs } from './bmcs.ts';
import { findMovedEndpoints } from './endpoints.ts';
import type { UpdateInput } from './input.ts';
import { findMovedMembers } from './members.ts';
import { findFormerServer, findMigration, findMovedSocket } from './migration.ts';
import { findRenamedMembers } from './names.ts';
import { offerChanges } from './offer.ts';
import { findChangedRoles } from './roles.ts';
import { findMovedServers } from './servers.ts';
import { type Change, listSettings } from './settings.ts';

/**
 * Shows the settings that have a working replacement, and saves the changes that the user accepts. Each step works on
 * the result of the one before: names and roles need a read of the sources, which needs current addresses.
 * @returns the configuration after the changes
 */
export async function offerUpdates(file: ConfigFile, discovery: Discovery, search: Search, prompt: Prompt) {
  const { bmcAddresses, lookups } = search;
  const read = (): UpdateInput => ({
    config: withNewKey(file.load(), discovery.access),
    settings: listSettings(file.read()),
    discovery,
    lookups,
  });
  if (await isOtherCluster(read())) return file.load();
  const offer = (title: string, changes: readonly Change[]) => offerChanges(file, prompt, title, changes);
  const former = findFormerServer(read());
  if (former) {
    const title = `The cluster has been migrated from ${serverTitles[former]} to ${serverTitles[discovery.lxd.server]}:`;
    if (!(await offer(title, await findMigration(read()))))
      throw new Error(`${file.path} was not changed, so rackwatch cannot read the cluster`);
  }
  const input = read();
  const moved = await Promise.all([findMovedEndpoints(input), findMovedMembers(input), findMovedServers(input)]);
  const movedBmcs = await findMovedBmcs(input, bmcAddresses.length, prompt);
  await offer('The cluster has new addresses:', [...findMovedSocket(input), ...moved.flat(), ...movedBmcs]);
  await offer('These members have been renamed:', await findRenamedMembers(read()));
  await offer('These BGP roles are outdated:', await findChangedRoles(read()));
  return file.load();
}

/** The `init` options can point to a different server than the configuration file, such as a second local daemon. */
async function isOtherCluster(input: UpdateInput): Promise<boolean> {
  const { endpoints = [], fingerprint } = configuredAccess(input.config) ?? {};
  const { fingerprint: foundFingerprint } = input.discovery.access;
  if (fingerprint !== undefined && foundFingerprint !== undefined) return fingerprint !== foundFingerprint;
  const former = findFormerServer(input);
  const sockets = former ? endpoints.filter((endpoint) => endpoint.startsWith('unix:')) : [];
  const answers = await Promise.all(sockets.map((endpoint) => askEndpoint(endpoint, {}, input.lookups)));
  return answers.some((answer) => answer?.server === former);
}
