import type { FactsView } from '../../../engine/insight.ts';
import type { Unread } from '../../../sources/lxd/facts.ts';
import { INSTALL_SMART_COLLECTORS, INSTALL_WITH_SMART, nodeFacts, unlistedDrive } from '../../../sources/node/facts.ts';
import { hasNodeExporter } from '../../members/hosts.ts';
import type { NotVerified } from '../../watching/not-verified/item.ts';
import { nameServers } from '../../watching/not-verified/servers.ts';
import { type Drive, drivesByMember } from './drives.ts';

export const virtualDrive: Unread = {
  reason: 'a virtual disk has no SMART data',
  remedy: 'monitor the physical drives on the hypervisor, which rackwatch cannot see',
};

const reason = 'no source reports it';

const onIncusOs: Unread = { reason, remedy: 'set `incusos_smart`, or read the BMC by Redfish' };

const withoutExporter: Unread = {
  reason,
  remedy: `install node_exporter and its SMART collectors (\`${INSTALL_WITH_SMART}\`), and run \`rackwatch init\` again, or read the BMC by Redfish`,
};

const withoutCollectors: Unread = {
  reason: 'node_exporter reports no SMART data',
  remedy: `on the server, run \`${INSTALL_SMART_COLLECTORS}\``,
};

const silentExporter: Unread = { reason: 'node_exporter does not answer', remedy: 'make sure that it runs' };

/** Explains the missing health of a drive whose sources give no reason themselves. */
export function whyUnreported({ device = '', member }: Drive, facts: FactsView): Unread {
  const node = facts.of(nodeFacts).find(({ target }) => target === member);
  if (!node?.up) {
    if (facts.reachability(nodeFacts).some(({ target }) => target === member)) return silentExporter;
    return hasNodeExporter(facts, member) ? onIncusOs : withoutExporter;
  }
  return node.facts.smartDrives?.length
    ? unlistedDrive(device.startsWith('nvme') ? 'nvme' : 'smartmon')
    : withoutCollectors;
}

/** A server has disks even if no source lists them, as with a restricted certificate. */
export function listServersWithoutDrives(facts: FactsView): readonly NotVerified[] {
  const members = facts
    .of(nodeFacts)
    .filter(({ facts: node, target, up }) => up && node.smartDrives?.length === 0 && !drivesByMember(facts).has(target))
    .map(({ target }) => target);
  if (members.length === 0) return [];
  const subject = `the SMART health of the drives of ${nameServers(members)}`;
  return [{ source: nodeFacts.source, input: 'smart', subject, ...withoutCollectors }];
}
