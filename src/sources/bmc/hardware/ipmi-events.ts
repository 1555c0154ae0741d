import type { SelEntry } from '../../../protocols/ipmi/sel.ts';
import { eventOfRecord, timeOfRecord } from '../../../protocols/ipmi/sel.ts';
import type { StoredEntry } from '../../../protocols/ipmi/sel-search.ts';
import type { JudgedEntry, LogFault } from './recent-log.ts';

/** Patterns for `KIND EVENT`, with the names of event-states.ts. The first match applies. */
const faultsByEvent: readonly (readonly [RegExp, LogFault | undefined])[] = [
  [/^power_unit (ac_lost|240va_power_down|interlock_power_down)$/, 'power_loss'],
  [/ (thermal_trip|critical_overtemperature)$|^temperature upper_nonrecoverable$/, 'overheating'],
  // Watchdog 1 is obsolete, and has no names there. Its offsets 0 to 4 reset the server or switch it off.
  [/^watchdog2 (hard_reset|power_down|power_cycle)$|^watchdog1 event_[0-4]$/, 'watchdog'],
  [/^os_stop .*critical_stop/, 'panic'],
  [/^event_logging correctable_ecc_logging_disabled$/, 'memory'],
  // Boards report CATERR and SMI timeouts with a digital sensor.
  [/^(processor|critical_interrupt) state_asserted$|^(voltage|current) upper_nonrecoverable$/, 'critical'],
  // Sensors show these while they last. Fans and voltages also cross their limits at each start.
  [/ (lower|upper)_|^(power_supply|drive|fan|battery|cable|physical_security|management_subsystem) /, undefined],
  [/^memory throttled$/, undefined],
];

function faultOf(event: string, { kind, severity = 'ok' }: SelEntry): LogFault | undefined {
  const match = faultsByEvent.find(([pattern]) => pattern.test(event));
  if (match || severity === 'ok') return match?.[1];
  return kind === 'memory' ? 'memory' : severity === 'noncritical' ? undefined : 'critical';
}

/** Not all boards log why they stop. These events are the reason if they still last when the power goes off. */
const suspects: Readonly<Record<string, LogFault>> = {
  'temperature upper_critical': 'overheating',
  'power_supply input_lost': 'power_loss',
  'power_supply input_lost_or_out_of_range': 'power_loss',
};
const SUSPECT_SECONDS = 120;
const powerOff = /^power_unit power_off$|^acpi_power g3_mechanical_off$/;
const orderlyStop = /^os_stop os_graceful|^button power_button$/;

function levelOf({ kind, severity }: SelEntry): JudgedEntry['level'] {
  if (severity === undefined) return kind === 'memory' || kind === 'critical_interrupt' ? 'warning' : 'info';
  return severity === 'ok' ? 'info' : severity === 'noncritical' ? 'warning' : 'error';
}

/** Judges the entries of one IPMI log, in their order. */
export class EventJudge {
  #suspect: { readonly event: string; readonly seconds: number } | undefined;

  judge(stored: StoredEntry, sensorName: string | undefined): JudgedEntry {
    const { entry, record } = stored;
    const name = eventOfRecord(record) ?? (entry.offset === undefined ? 'record' : `event_${entry.offset}`);
    const event = `${entry.kind} ${name}`;
    const [id, text] = [record.toString('hex'), `${sensorName ?? inWords(entry.kind)}: ${inWords(name)}`];
    const reason = this.#findReason(event, stored);
    if (entry.isDeassertion) return { id, level: 'info', text: `${text} (ended)` };
    if (reason) return { id, level: 'error', fault: suspects[reason], text: `${text} after ${inWords(reason)}` };
    const fault = faultOf(event, entry);
    return { id, text, level: fault ? 'error' : levelOf(entry), fault };
  }

  /** The suspect, if this event is the power going off. */
  #findReason(event: string, { entry, record }: StoredEntry): string | undefined {
    const seconds = timeOfRecord(record) ?? 0;
    if (entry.isDeassertion ? event === this.#suspect?.event : orderlyStop.test(event)) this.#suspect = undefined;
    else if (!entry.isDeassertion && event in suspects) this.#suspect = { event, seconds };
    const isRecent = Math.abs(seconds - (this.#suspect?.seconds ?? Number.NaN)) <= SUSPECT_SECONDS;
    return isRecent && powerOff.test(event) ? this.#suspect?.event : undefined;
  }
}

const inWords = (name: string): string =>
  name
    .replaceAll('_', ' ')
    .replace(/watchdog\d/, 'watchdog')
    .replaceAll(/\b(ac|acpi|bist|ecc|frb\d|[ips]err|nmi|oem|os|pci|post|sel)\b/g, (word) => word.toUpperCase());
