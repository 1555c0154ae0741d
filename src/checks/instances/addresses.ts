import { familyTitle } from '../../engine/units.ts';
import { switchesOff } from '../../model/instances/exceptions.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import {
  addressName,
  addressSlots,
  hasFamily,
  hasHadAddress,
  indexLostAddresses,
  isFixed,
} from '../../model/inventories/address-things.ts';
import { dnsOfPort } from '../../model/network/bridge-dns.ts';
import { hasInnerAddress, lacksLease, listPorts, type Port } from '../../model/network/segments.ts';
import { strandedPorts } from '../../model/network/stranded-ports.ts';
import { families } from '../../model/routing/announcements.ts';
import { partOf, type Thing, thingId } from '../../model/things.ts';
import { dnsThing } from '../../model/things-of-facts.ts';
import { timing } from '../../model/timing.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import type { CheckContext, CheckInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition, findingsOfCheck, mutedWithMember } from '../framework/definition.ts';
import { waitsAtMost } from '../framework/delay-rules.ts';
import type { Fault, Wait } from '../framework/finding.ts';
import { networkIds, type PortFault, portThing, withSegmentFaults } from './port-faults.ts';

type Family = (typeof families)[number];

/** The state of an instance is cached for up to five minutes. */
export const STATE_DELAY_SECONDS = 360;

/** A state without IPv4 is read again after a minute. The finding begins some seconds after the first read. */
const RECHECK_MS = 45_000;

/** The part of a port for the note about an address that the instance may not want. */
const NOTE = 'lease';

const instanceAddressLost = defineFault({
  name: 'InstanceAddressLost',
  allowsExceptions: true,
  action: 'Check DHCP for NAME',
  inputs: ['guest-agent'],
  delays: [
    waitsAtMost(STATE_DELAY_SECONDS, ({ subject }, circumstances) =>
      waitOf(subject, circumstances.sinceMs, circumstances),
    ),
  ],
  check: { part: 'instances', find: findMissingAddresses },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['7m', 'the addresses of an instance are read every five minutes'],
    labels: mutedWithMember,
    firesFor: findingsOfCheck('InstanceAddressLost', ({ subject }) => subject.keys.at(-1) !== NOTE),
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

function findMissingAddresses(context: CheckContext): readonly Fault[] {
  const lost = indexLostAddresses(context.missing);
  const notes: Fault[] = [];
  const found: PortFault[] = [];
  for (const port of listPorts(context.facts)) {
    const { instance, nic } = port;
    for (const family of absentFamilies(port)) {
      const isLost = lost.has(addressName(instance, nic, family));
      if (!isLost && !hasNeverArrived(port, family, context)) continue;
      const fault = describeMissing(port, family, isLost, context);
      if (isLost || isNeeded(port, family))
        found.push({ port, fault, kind: family, isExcused: !isLost && isSwitchedOff(port) });
      else notes.push({ ...fault, state: 'info', thing: partOf(portThing(port), NOTE), mayStopService: false });
    }
  }
  const faults = withSegmentFaults(found, context, {
    part: 'dhcp',
    waitOf: ({ sinceMs, subject }) => waitOf(subject, sinceMs, context),
    describe: (name, group) => `instances get no ${describeFamilies(group)}address from the network ${name}`,
  });
  return [...faults, ...notes];
}

const absentFamilies = (port: Port): readonly Family[] =>
  families.filter((family) => !hasFamily(port.nic, family) && !hasInnerAddress(port, family));

/** For an address that has not lasted: whether it is fixed, or the instance has no other one. */
const isNeeded = ({ instance, nic }: Port, family: Family): boolean =>
  isFixed(nic, family) || instance.nics.every(({ addresses }) => addresses.length === 0);

const isSwitchedOff = ({ instance }: Port): boolean => switchesOff(instance, 'InstanceAddressLost');

/** For an absent family: whether its address is fixed or offered by DHCP, and the interface has never had it. */
function hasNeverArrived(port: Port, family: Family, { facts, hasSeen }: CheckContext): boolean {
  const { instance, nic } = port;
  const isDeclared = isFixed(nic, family) && !nic.fixedAddresses?.some((one) => instance.innerAddresses?.includes(one));
  const isOffered = (isDeclared && instance.reportsAddresses) || (family === 'ipv4' && lacksLease(port));
  return isOffered && !hasHadAddress(facts, hasSeen, instance, addressName(instance, nic, family));
}

function describeMissing(port: Port, family: Family, isLost: boolean, context: CheckContext): Fault {
  const { instance, nic } = port;
  const thing = partOf(portThing(port), family);
  const isCutOff = nic.addresses.length === 0 && !families.some((other) => hasInnerAddress(port, other));
  const isDown = isCutOff || (isLost && family === 'ipv4' && strandedPorts(context.facts).has(portThing(port).id));
  // A confirmed fault does not wait again when it gets worse.
  const staysDegraded =
    isDown &&
    mayHaveOtherAddress(instance, context) &&
    context.previousFindings?.some((one) => one.thing === thing.id && one.state === 'degraded');
  const state = isDown && !staysDegraded ? 'broken' : 'degraded';
  // One dnsmasq serves both DNS and DHCP.
  const dhcpServers = dnsOfPort(context.facts, port).map((server) => dnsThing(server).id);
  return {
    state,
    thing,
    name: addressName(instance, nic, family),
    title: `${familyTitle(family)} on ${nic.device} of ${instanceName(instance)}`,
    member: instance.member,
    text: `${instanceName(instance)} has ${isLost ? 'lost its' : 'no'} ${familyTitle(family)} address on ${nic.device}`,
    plural: 'addresses of running instances are missing',
    mayStopService: !isLost || !isCutOff || state === 'degraded',
    possibleCauses: [portThing(port).id, ...networkIds(port), ...dhcpServers],
  };
}

const startOf = ({ lastUsedAt = Number.NEGATIVE_INFINITY }: InstanceFacts): number => 1000 * lastUsedAt;

function latestLossOf(instance: InstanceFacts, { missing }: CheckInput): number {
  const lost = indexLostAddresses(missing);
  return Math.max(...addressSlots(instance).flatMap(({ name }) => lost.get(name)?.missingSinceMs ?? []));
}

function addressAgeMs({ stateAgeMs = 0 }: InstanceFacts, { facts }: CheckInput): number {
  const { ageSeconds = 0 } = facts.of(lxdFacts).find((target) => target.facts.instances) ?? {};
  return 1000 * ageSeconds + stateAgeMs;
}

/** Whether the instance boots, its addresses are unread, or only one read has shown its latest loss. */
function mayHaveOtherAddress(instance: InstanceFacts, input: CheckInput): boolean {
  if (!instance.reportsAddresses || input.nowMs - startOf(instance) < 1000 * STATE_DELAY_SECONDS) return true;
  return input.nowMs - addressAgeMs(instance, input) - latestLossOf(instance, input) < RECHECK_MS;
}

/**
 * The next read of its instance confirms an outage by lost IPv4. A lost IPv6 address of that port has the same wait,
 * so that both are one outage. Other findings wait until the cached state has expired.
 */
function waitOf({ keys, kind }: Thing, sinceMs: number, input: CheckInput): Wait {
  const longestMs = 1000 * STATE_DELAY_SECONDS;
  const port = strandedPorts(input.facts).get(thingId(kind, ...keys.slice(0, -1)));
  if (!port || !indexLostAddresses(input.missing).has(addressName(port.instance, port.nic, 'ipv4')))
    return { afterMs: longestMs, state: 'info' };
  const { instance } = port;
  // Negative after a restart during the wait. The agent of a virtual machine can take minutes to report at all.
  const uptimeMs = sinceMs - startOf(instance);
  const bootMs = uptimeMs < longestMs ? Math.min(timing.finding.serviceStart + Math.max(0, -uptimeMs), longestMs) : 0;
  const afterMs = Math.max(bootMs, RECHECK_MS + Math.max(0, latestLossOf(instance, input) - sinceMs));
  const ageMs = instance.reportsAddresses ? addressAgeMs(instance, input) : input.nowMs - sinceMs;
  return { afterMs, ageSeconds: ageMs / 1000, state: 'info' };
}

/** `IPv6 ` if the instances have the other family. */
function describeFamilies([first, ...others]: readonly PortFault[]): string {
  const family = families.find((one) => one === first?.kind);
  const hasOther =
    first &&
    (first.fault.state === 'degraded' || first.port.nic.addresses.length > 0) &&
    others.every(({ kind }) => kind === family);
  return family && hasOther ? `${familyTitle(family)} ` : '';
}

export const addressFaults: readonly FaultDefinition[] = [instanceAddressLost];
