import { objectIn } from '../json.ts';
import { numberOf, type Resource, textOf } from './resource.ts';

/**
 * Why the server has stopped, or `minor` for no fault. `other` is a message of a known registry that is neither,
 * whatever its wording suggests.
 */
export type Meaning = 'power_loss' | 'overheating' | 'watchdog' | 'panic' | 'minor' | 'other';

/** The first match applies. The README of the source `bmc` names the recordings and registries. */
const meanings: readonly (readonly [RegExp, Meaning])[] = [
  // Supermicro. A BMC without power writes nothing, so it logs the return. MEL is its audit log.
  [/^PWR-0020$/, 'power_loss'],
  [/^(LAN-0006|MEL-\d+)$/, 'minor'],
  // HPE: links, which go down at each restart, and the rating of the security settings
  [/^iLO\w*\.PowerFailureCpuThermalTrip$/, 'overheating'],
  [/^iLO\w*\.IPMIWatchdogTimerReset$/, 'watchdog'],
  [/^17\.1[03]$|^iLO\w*\.(NicAllLinksDown|OverallSec(State)?AtRisk)$/, 'minor'],
  // Dell
  [/^PSU0908$/, 'power_loss'],
  [/^(CPU0001|MEM0010|UEFI0378)$/, 'overheating'],
  [/^(ASR000[1-3]|ASR010[0-5]|UEFI0082|UEFI0252)$/, 'watchdog'],
  [/^(OSE000[01]|SEC0040)$/, 'panic'],
  [/^(LNK2700|PCI13[15]4)$/, 'minor'],
  [/^[A-Z]{3,4}\d{3,4}$/, 'other'],
  // Lenovo
  [/^FQXSPPW0011I$/, 'power_loss'],
  [/^FQXSP(PU0001N|MA0012M)$/, 'overheating'],
  [/^FQXSP(WD000[1-3]|PP4026|PP4037)I$/, 'watchdog'],
  [/^FQXSPBT00(19|20)I$/, 'panic'],
  [/^FQXSP/, 'other'],
  // OpenBMC. Only the text of IPMIWatchdog has the action.
  [/^OpenBMC\.SystemPowerLost$/, 'power_loss'],
  [/^OpenBMC\.((CPU|Ssb)ThermalTrip|MemoryThermTrip|VoltageRegulatorOverheated)$/, 'overheating'],
  [/^OpenBMC\.(?!IPMIWatchdog$)/, 'other'],
];

/** Undefined if the log entry has no known id. */
export function meaningOf(entry: Resource): Meaning | undefined {
  const id = vendorCodeOf(entry) ?? messageIdOf(entry);
  return meanings.find(([pattern]) => pattern.test(id))?.[1];
}

/** Without the version of the registry. Dell's ids occur with and without its name. */
const messageIdOf = (entry: Resource): string =>
  (textOf(entry, 'MessageId') ?? '').replace(/(\.\d+)+\./, '.').replace(/^iDRAC\./i, '');

/** These entries have no `MessageId`, or only the event data of IPMI in it. */
function vendorCodeOf(entry: Resource): string | undefined {
  const oem = objectIn(entry, 'Oem');
  const hpe = objectIn(oem, 'Hpe' in oem ? 'Hpe' : 'Hp');
  if ('Class' in hpe) return `${numberOf(hpe, 'Class')}.${numberOf(hpe, 'Code')}`;
  const supermicro = /^\[([A-Z]+-\d+)\]/.exec(textOf(entry, 'Message') ?? '')?.[1];
  return supermicro ?? textOf(objectIn(oem, 'Lenovo'), 'CommonEventID');
}
