import { sum } from '../../../engine/lists.ts';
import type { HostDevice } from '../../../protocols/lxd/host-devices.ts';
import { anyUp, countUp, type HostPortFacts, knownFacts, type LinkFacts } from '../facts.ts';

/** Describes a device and the path to its cables. */
export function describeLink(device: HostDevice, member: string, role: string): LinkFacts {
  const { kind, name, state } = device;
  const ports = portsOf(device);
  const addresses = (state?.addresses ?? []).filter(({ scope }) => scope === 'global');
  const lowerDevices = descendantsOf(device).map((lower) => lower.name);
  const ovnPort = state?.bridge?.upper_devices?.find((port) => /^(lxd|incus)ovn\d+a$/.test(port));
  return {
    member,
    device: name,
    role,
    up: isUp(device),
    ports,
    ...knownFacts({
      addresses: addresses.length > 0 ? addresses.map(({ address, netmask }) => `${address}/${netmask}`) : undefined,
      lowerDevices: lowerDevices.length > 0 ? lowerDevices : undefined,
      ovnBridge: ovnPort?.slice(0, -1),
      isVirtual: kind === 'virtual' || undefined,
      bondLegs: kind === 'bond' ? ports.length : undefined,
      bondLegsUp: kind === 'bond' ? countUp(ports) : undefined,
    }),
  };
}

export const descendantsOf = (device: HostDevice): readonly HostDevice[] =>
  pathsOf(device).flatMap((lower) => [lower, ...descendantsOf(lower)]);

/** The lower devices that carry the traffic. Virtual ports of a bridge only count if it has no other ports. */
function pathsOf({ kind, lower }: HostDevice): readonly HostDevice[] {
  if (kind !== 'bridge') return lower;
  const present = lower.filter((device) => device.kind !== 'missing');
  const others = present.filter((device) => device.kind !== 'virtual');
  return others.length > 0 ? others : present;
}

/**
 * Whether the device can reach a cable with a carrier; undefined if the server does not report that. `state.state` is
 * only the administrative state, which stays `up` without a carrier.
 */
function isUp(device: HostDevice): boolean | undefined {
  const { kind, port, state } = device;
  if (kind === 'missing' || (state && state.state !== 'up')) return false;
  if (kind === 'port') return port?.link_detected;
  if (kind === 'bond') return isBondUp(device);
  const paths = pathsOf(device);
  return paths.length === 0 || anyUp(paths.map(isUp));
}

function isBondUp(bond: HostDevice): boolean | undefined {
  const { mii_frequency: intervalMs, mii_state: miiState } = bond.state?.bond ?? {};
  if (miiState === 'down') return false;
  const hasCarrier = anyUp(legsOf(bond).map(({ up }) => up));
  // Without MII monitoring, a bond can stay up after it has lost all its cables.
  return hasCarrier ?? (miiState === 'up' && intervalMs !== 0 ? true : undefined);
}

function portsOf(device: HostDevice): readonly HostPortFacts[] {
  if (device.kind === 'bond') return legsOf(device);
  const paths = pathsOf(device);
  if (paths.length === 0) return device.kind === 'missing' ? [] : [describePort(device, isUp(device))];
  // The cables of a path that is cut further up say nothing about the remaining paths.
  const remaining = paths.filter((path) => path.kind === 'port' || isUp(path) !== false);
  return (remaining.length > 0 ? remaining : paths).flatMap(portsOf);
}

/**
 * Each working port of an LACP bond receives a packet at least every 30 s. That shows a lost port without its carrier,
 * as long as another port receives.
 */
function legsOf({ lower, state }: HostDevice): readonly HostPortFacts[] {
  const receptions = state?.bond?.mode === '802.3ad' ? lower.map(({ reception }) => reception) : [];
  const hasLostLeg = receptions.includes('silent') && receptions.includes('receiving');
  return lower.map((leg) => {
    const receives = hasLostLeg && leg.reception ? leg.reception === 'receiving' : undefined;
    return describePort(leg, isUp(leg) ?? receives);
  });
}

/** Prefers the permanent address, because the ports of a bond share their current one. */
const describePort = ({ name, port, state }: HostDevice, up: boolean | undefined): HostPortFacts => ({
  device: name,
  up,
  ...knownFacts({ hwaddr: port?.address || state?.hwaddr || undefined }),
});

/** In bytes per second; undefined if no working port reports a speed. */
export function speedOf(device: HostDevice): number | undefined {
  if (isUp(device) !== true) return undefined;
  if (device.kind === 'port') return device.port?.link_speed ? (device.port.link_speed * 1e6) / 8 : undefined;
  const speeds = pathsOf(device).flatMap((lower) => speedOf(lower) ?? []);
  if (speeds.length === 0) return undefined;
  const usesOnePort = ['active-backup', 'broadcast'].includes(device.state?.bond?.mode ?? '');
  return usesOnePort ? Math.max(...speeds) : sum(speeds);
}
