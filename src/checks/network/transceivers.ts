import { linkedPorts } from '../../model/redundancy/services/switches.ts';
import { type SwitchFacts, switchFacts, type TransceiverFacts } from '../../sources/switch/facts.ts';
import { type Find, forEachTarget, type TargetInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { cablesByPort, identifyPort } from './switch-ports.ts';

/** A switch port with a fibre, and the device at the other end. */
interface Fibre {
  readonly port: string;
  readonly farEnd: string;
  readonly member?: string;
  /** The ports, at either end of the fibre, that receive damaged frames. */
  readonly portsWithErrors: readonly string[];
}

/**
 * Reports at most one fault per port, for its first reading that is out of range.
 * @param describe returns undefined for readings that another check reports
 */
const findReadings = (describe: (reading: TransceiverFacts, fibre: Fibre) => string | undefined): Find =>
  forEachTarget(switchFacts, (facts, input) => {
    const faults = new Map<string, Fault>();
    for (const reading of readingsOutOfRange(facts)) {
      const port = identifyPort(input.target, reading.ifName);
      const fibre = findFibre(facts, input, reading.ifName);
      const text = describe(reading, fibre);
      if (text === undefined || faults.has(port.thing.id)) continue;
      faults.set(port.thing.id, { ...port, state: 'degraded', text, ...(fibre.member && { member: fibre.member }) });
    }
    return [...faults.values()];
  });

const switchLightOutOfRange = defineFault({
  name: 'SwitchLightOutOfRange',
  action: 'Check the fibre at NAME',
  stableText: 'the light at port NAME is out of its range',
  collectors: ['transceivers'],
  check: {
    part: 'network',
    find: findReadings(describeReceivedLight),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['15m', 'a person cleans or moves the fibre'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-switch', 'Faults'],
  },
});

/** -40 dBm. On a port with a link, a reading at or below this means that the module does not measure the light. */
const MIN_MEASURABLE_WATTS = 1e-7;

function readingsOutOfRange({ ports = [], transceivers = [] }: Partial<SwitchFacts>): readonly TransceiverFacts[] {
  // A port without a link receives no light, so only its temperature is checked.
  const linked = linkedPorts(ports);
  return transceivers.filter(
    ({ ifName, kind, maximum = Number.POSITIVE_INFINITY, minimum = Number.NEGATIVE_INFINITY, value }) =>
      (value < minimum || value > maximum) &&
      (kind === 'temperature' || (value > MIN_MEASURABLE_WATTS && linked.has(ifName))),
  );
}

function findFibre({ neighbors = [], ports = [] }: Partial<SwitchFacts>, input: TargetInput, ifName: string): Fibre {
  const { name: port, thing } = identifyPort(input.target, ifName);
  const member = cablesByPort(input.facts).get(thing.id)?.member;
  const neighbor = neighbors.find((candidate) => candidate.ifName === ifName);
  const [neighborName = ''] = neighbor?.name.split('.') ?? [];
  const otherSwitch = input.facts
    .of(switchFacts)
    .find(({ target }) => target.toLowerCase() === neighborName.toLowerCase());
  const hasErrors = (candidates: SwitchFacts['ports'] = [], name = '') =>
    candidates.some((candidate) => candidate.ifName === name && candidate.newErrors !== undefined);
  const portsWithErrors = [
    ...(hasErrors(ports, ifName) ? [port] : []),
    ...(hasErrors(otherSwitch?.facts.ports, neighbor?.port) ? [`${neighbor?.port} of ${otherSwitch?.target}`] : []),
  ];
  const alias = ports.find((candidate) => candidate.ifName === ifName)?.ifAlias;
  return {
    port,
    farEnd: member ?? (neighborName || alias || `port ${port}`),
    portsWithErrors,
    ...(member && { member }),
  };
}

/** Data sheets use dBm. */
const toDbm = (watts: number): string => `${(10 * Math.log10(watts * 1000)).toFixed(1)} dBm`;

function describeReceivedLight(
  { kind, maximum = 0, minimum = 0, value }: TransceiverFacts,
  { farEnd, port, portsWithErrors }: Fibre,
): string | undefined {
  if (kind !== 'received') return undefined;
  const [problem, limitText] =
    value < minimum
      ? ['is losing light', `needs ${toDbm(minimum)}`]
      : ['carries too much light', `tolerates ${toDbm(maximum)}`];
  const errors = portsWithErrors.length === 0 ? '' : `, and damaged frames arrive at ${portsWithErrors.join(' and ')}`;
  return `the fibre to ${farEnd} ${problem}: ${port} receives ${toDbm(value)} and ${limitText}${errors}`;
}

const switchTransceiverFailing = defineFault({
  name: 'SwitchTransceiverFailing',
  action: 'Replace the transceiver at NAME',
  stableText: 'the transceiver at port NAME is failing',
  collectors: ['transceivers'],
  check: {
    part: 'network',
    find: findReadings(describeTransceiverFault),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['15m', 'a laser warms up after the start'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-switch', 'Faults'],
  },
});

function describeTransceiverFault(
  { kind, maximum = 0, minimum = 0, value }: TransceiverFacts,
  { port }: Fibre,
): string | undefined {
  if (kind === 'received') return undefined;
  const format = kind === 'temperature' ? (celsius: number) => `${celsius} °C` : toDbm;
  const limit = value < minimum ? `its minimum is ${format(minimum)}` : `its maximum is ${format(maximum)}`;
  const verb = kind === 'temperature' ? 'is at' : 'transmits';
  return `the transceiver of ${port} ${verb} ${format(value)}, ${limit}`;
}

export const transceiverFaults: readonly FaultDefinition[] = [switchLightOutOfRange, switchTransceiverFailing];
