import type { FactsView } from '../../engine/insight.ts';
import { isFixed } from '../inventories/address-things.ts';
import { oncePerView } from '../once-per-view.ts';
import { contains, familyOf, parsePrefix } from '../routing/prefix.ts';
import { thingId } from '../things.ts';
import { hasInnerAddress, isFamilyOff, listPorts, type Port } from './segments.ts';

const GLOBAL_UNICAST = parsePrefix('2000::/3');

const isPublicIpv6 = (address: string): boolean => contains(GLOBAL_UNICAST, parsePrefix(address));

/** A default bridge announces a private IPv6 prefix, and the kernel takes an address even if nothing else runs. */
const hasUsableAddress = (port: Port): boolean =>
  port.nic.addresses.some((address) => familyOf(address) === 'ipv4' || isPublicIpv6(address)) ||
  hasInnerAddress(port, 'ipv4') ||
  (port.instance.innerAddresses ?? []).some(isPublicIpv6);

function offersIpv4(facts: FactsView, { network, nic }: Port): boolean {
  const isDhcpOff = network?.ipv4.address !== undefined && !network.isConfigHidden && network.dhcpRanges === undefined;
  return !isFamilyOff(facts, network, 'ipv4') && (!isDhcpOff || isFixed(nic, 'ipv4'));
}

/** The ports whose network offers IPv4 while their instance has at most private IPv6 addresses, by thing id. */
export const strandedPorts = oncePerView((facts): ReadonlyMap<string, Port> => {
  const ports = listPorts(facts);
  const reachable = new Set(ports.filter(hasUsableAddress).map(({ instance }) => instance));
  const idOf = ({ instance, nic }: Port) => thingId('nic', instance.project, instance.name, nic.device);
  return new Map(
    ports.filter((port) => !reachable.has(port.instance) && offersIpv4(facts, port)).map((port) => [idOf(port), port]),
  );
});
