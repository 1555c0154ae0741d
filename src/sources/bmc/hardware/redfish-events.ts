import { plainText, systemMessage } from '../../../engine/plain-text.ts';
import type { RedfishEntry } from '../../../protocols/redfish/log-entry.ts';
import type { JudgedEntry, LogFault } from './recent-log.ts';

/** Redfish has no standard for these events. Most BMCs print the names of IPMI. */
const faultsByMessage: readonly (readonly [RegExp, LogFault])[] = [
  [/power ?unit.{0,60}(AC|power) ?lost|(system|server) (has )?lost (AC )?power/i, 'power_loss'],
  [/thermal ?trip|overheat|thermal shutdown/i, 'overheating'],
  [/watchdog.{0,60}(reset|power(ed)? ?(cycle|down|off))|\bASR detected/i, 'watchdog'],
  [/kernel ?panic|critical stop/i, 'panic'],
];

/** Some BMCs give the end of a state, or a mere presence, the severity of the sensor. */
const harmless = /\bde-?assert|presence detected|(drive|device) present\b/i;
/** Each restart logs the last two. */
const minor = /bus correctable|power off ?\/ ?(power )?down|link (failure|(is )?down)/i;
const memoryError = /\bECC\b|memory error/i;

export function judgeRedfishEntry({ code, key, message, severity }: RedfishEntry): JudgedEntry {
  const text = systemMessage(message);
  const common = { id: plainText(key, 100), text };
  if (harmless.test(`${code} ${text}`)) return { ...common, level: 'info' };
  const cause = faultsByMessage.find(([pattern]) => pattern.test(text))?.[1];
  const isCritical = severity === 'critical' && !minor.test(text);
  const fault = cause ?? (isCritical ? 'critical' : memoryError.test(text) ? 'memory' : undefined);
  return { ...common, level: fault ? 'error' : 'warning', fault };
}
