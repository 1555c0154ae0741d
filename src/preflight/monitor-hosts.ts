import { shortName } from '../model/members/joins/match-members.ts';
import { monitorsOf } from '../model/redundancy/services/ceph.ts';
import type { Locate } from '../model/redundancy/survival/hosts.ts';
import { thingId } from '../model/things.ts';
import type { CephFacts, CephMonitorFacts } from '../sources/ceph/facts.ts';
import { type Outcome, unknown } from './result.ts';

type Daemon = Pick<CephMonitorFacts, 'member' | 'address'>;

/** Nothing can be promised about the quorum while a monitor may run on another server than its host name says. */
export const judgeMonitorHosts = (ceph: Partial<CephFacts>, locate: Locate): readonly Outcome[] =>
  monitorsOf(ceph)
    .filter((monitor) => contradictsHost(monitor, ceph, locate))
    .map(({ address, isHostConfirmed, member, host = member, name }) =>
      unknown({
        check: 'CephQuorumLost',
        thing: thingId('mon', name),
        text: `Ceph lists the monitor ${name} on ${host}, but its address ${address} suggests another server`,
        remedy: isHostConfirmed
          ? `set ceph_host: ${host} for the right server in members`
          : 'set monitor_keyring, or run ceph mgr fail to refresh the host names',
      }),
    );

/** An address that no server is known to have contradicts nothing, because Ceph often has its own network. */
function contradictsHost(monitor: CephMonitorFacts, ceph: Partial<CephFacts>, locate: Locate): boolean {
  const { address, isHostConfirmed, member } = monitor;
  if (!address || member === '' || ['127.0.0.1', '::1'].includes(address)) return false;
  const ownerOf = (daemon: Daemon) => {
    const host = daemon.address ? locate({ name: daemon.address }) : undefined;
    // The private network of an unrelated instance can have the same addresses.
    return host?.instance && !locate({ name: monitor.host ?? member }).instance ? undefined : host?.member;
  };
  const [named, owner] = [locate({ name: member }).member, ownerOf(monitor)];
  if (named && owner) return named !== owner;
  if (isHostConfirmed) return false;
  const { osds = [] } = ceph;
  const isOnHost = (daemon: Daemon) =>
    named ? locate({ name: daemon.member }).member === named : shortName(daemon.member) === shortName(member);
  const atAddress = osds.filter((osd) => osd.address === address && osd.member !== '');
  // A monitor in a container can have a host name of its own, which says nothing about its server.
  if (atAddress.length > 0 && (named || osds.some(isOnHost))) return !atAddress.some(isOnHost);
  if (owner && osds.some((osd) => isOnHost(osd) && (ownerOf(osd) ?? owner) !== owner)) return true;
  return monitorsOf(ceph).some((other) => isOnHost(other) && (other.address ?? address) !== address);
}
