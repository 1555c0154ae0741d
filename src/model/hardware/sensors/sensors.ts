import type { FactsView } from '../../../engine/insight.ts';
import { bmcFacts } from '../../../sources/bmc/facts.ts';
import { answeringNodes, currentNodeFacts, isStranger } from '../../members/hosts.ts';
import { oncePerView } from '../../once-per-view.ts';
import { type Thing, thingOf } from '../../things.ts';
import type { Drive } from '../drives/drives.ts';
import { classifyChips, type Device, type Reading, type Sensors } from './chips.ts';

/** Stays true while the BMC doesn't answer, so that values and alerts don't switch between two sources. */
export const hasBmc = (facts: FactsView, member: string): boolean =>
  facts.reachability(bmcFacts).some(({ target }) => target === member) ||
  facts.of(bmcFacts).some((bmc) => bmc.facts.member === member);

/** The servers whose sensors only node_exporter can report, if it answers. */
export const listHostsWithoutBmc = (facts: FactsView): readonly string[] =>
  answeringNodes(facts)
    .map(({ target }) => target)
    .filter((member) => !hasBmc(facts, member) && !isStranger(facts, member));

/** The current sensor readings of the servers without a BMC. */
export const sensorsByMember = oncePerView((facts): ReadonlyMap<string, Sensors> => {
  const byMember = new Map<string, Sensors>();
  for (const member of listHostsWithoutBmc(facts)) {
    const { hostSensors } = currentNodeFacts(facts, member);
    if (hostSensors) byMember.set(member, classifyChips(hostSensors.chips));
  }
  return byMember;
});

export const devicesOf = (facts: FactsView, member: string): readonly Device[] =>
  sensorsByMember(facts).get(member)?.devices ?? [];

export const deviceThing = (member: string, { id, kind }: Device): Thing => thingOf('sensor', member, kind, id);

export function hottestCelsius(devices: readonly Device[]): number | undefined {
  const values = devices.map(({ celsius }) => celsius).filter((celsius) => celsius !== undefined);
  return values.length === 0 ? undefined : Math.max(...values);
}

export const fastestFan = (facts: FactsView, member: string): Reading | undefined =>
  sensorsByMember(facts)
    .get(member)
    ?.fans.toSorted((a, b) => b.value - a.value)[0];

/** Degrees below the critical temperature. Undefined if the reading or the limit is unknown. */
export const marginOf = ({ celsius, criticalCelsius }: Device): number | undefined =>
  celsius === undefined || criticalCelsius === undefined ? undefined : criticalCelsius - celsius;

export const isAtLimit = (device: Device): boolean => (marginOf(device) ?? Number.POSITIVE_INFINITY) <= 0;

/** Only NVMe sensors have the name of their block device. Any other sensor may belong to each drive of its type. */
function mayBeDrive({ kind, name }: Device, { device = '' }: Pick<Drive, 'device'>): boolean {
  if (kind !== 'drive') return false;
  const controller = /^nvme\d+/.exec(device)?.[0];
  if (name.startsWith('nvme')) return name === controller;
  return name.startsWith('NVMe') === (controller !== undefined);
}

/** The ids of the sensors that may measure a drive. */
export const sensorsOfDrive = (facts: FactsView, drive: Pick<Drive, 'device' | 'member'>): readonly string[] =>
  devicesOf(facts, drive.member)
    .filter((device) => mayBeDrive(device, drive))
    .map((device) => deviceThing(drive.member, device).id);
