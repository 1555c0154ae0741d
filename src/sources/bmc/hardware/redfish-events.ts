import { plainText, systemMessage } from '../../../engine/plain-text.ts';
import type { RedfishEntry } from '../../../protocols/redfish/log-entry.ts';
import type { Meaning } from '../../../protocols/redfish/message-ids.ts';
import type { JudgedEntry } from './recent-log.ts';

/** For entries without a known id. Most BMCs print the names of IPMI. */
const meaningsByMessage: readonly (readonly [RegExp, Meaning])[] = [
  [/power ?unit.{0,60}(AC|power) ?lost|(system|server) (has )?lost (AC )?power|first AC power on/i, 'power_loss'],
  [/thermal ?trip|overheat|thermal shutdown/i, 'overheating'],
  [/watchdog.{0,60}(reset|power(ed)? ?(cycle|down|off))|\bASR detected/i, 'watchdog'],
  [/kernel ?panic|critical stop/i, 'panic'],
  // Each restart logs these.
  [/power off ?\/ ?(power )?down|links? (failure|(is |are )?down)/i, 'minor'],
  // HPE's code only means that the status of a drive has changed.
  [/bus correctable|status changed to erasing( completed)?\W*$/i, 'minor'],
];

/** Some BMCs give the end of a state, or a mere presence, the severity of the sensor. */
const harmless = /\bde-?assert|presence detected|(drive|device) present\b/i;
const memoryError = /\bECC\b|memory error/i;

export function judgeRedfishEntry(entry: RedfishEntry): JudgedEntry {
  const { code, key, message, severity } = entry;
  const text = systemMessage(message);
  const common = { id: plainText(key, 100), text };
  if (harmless.test(`${code} ${text}`)) return { ...common, level: 'info' };
  const meaning = entry.meaning ?? meaningsByMessage.find(([pattern]) => pattern.test(text))?.[1] ?? 'other';
  if (meaning === 'minor') return { ...common, level: 'warning' };
  if (meaning !== 'other') return { ...common, level: 'error', fault: meaning };
  const fault = severity === 'critical' ? 'critical' : memoryError.test(text) ? 'memory' : undefined;
  return { ...common, level: fault ? 'error' : 'warning', fault };
}
