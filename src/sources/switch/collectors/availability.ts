import { codeOf, describeError } from '../../../engine/errors.ts';
import { counter, emitKnown, gauge, info } from '../../../engine/metric.ts';
import type { TargetSettings } from '../../../engine/source.ts';
import { UnreadableCredentialsError } from '../../../protocols/snmp/errors.ts';
import { toNumber, toText } from '../../../protocols/snmp/value.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import type { SwitchCollector, SwitchDevice } from '../device.ts';
import { scalars } from '../mib.ts';

const up = gauge('switch_up', {
  help: '1 if the switch answered and accepted the login, 0 if not.',
  labels: ['switch'],
});
const switchInfo = info('switch_info', {
  help: 'System name of the switch, and its software version if sysDescr contains it.',
  labels: ['switch', 'system_name', 'version'],
});
const uptime = gauge('switch_uptime_seconds', {
  help: 'Time since the switch or its SNMP agent started.',
  labels: ['switch'],
});
const requests = counter('switch_requests_total', { help: 'Datagrams sent to the switch.', labels: ['switch'] });
const retries = counter('switch_retries_total', {
  help: 'Requests that were retried, for example after a timeout or a response that was too big.',
  labels: ['switch'],
});

/** Fraction of the cycle timeout that the availability request may take. */
const TIMEOUT_FRACTION = 0.7;

/** Succeeds even if the switch is down, so that it can set `switch_up` to 0. The other collectors report the error. */
export const availability: SwitchCollector<TargetSettings> = {
  name: 'availability',
  provesReachable: false,
  help: 'Availability and version of the switch, and statistics of the connection.',
  metrics: [up, switchInfo, uptime, requests, retries],
  async collect({ client: { name, snmp }, config: { timeout }, emit, log, signal }) {
    const labels = { switch: name };
    let isUp = false;
    try {
      // Times out before the end of the cycle, so that the result is reported.
      const system = await readSystem(snmp, withTimeout(signal, TIMEOUT_FRACTION * timeout));
      emit(switchInfo, { ...labels, system_name: system.name, version: system.version }, 1);
      emitKnown(emit, uptime, labels, system.uptimeSeconds);
      isUp = true;
    } catch (error) {
      if (codeOf(error) === 'closed' || error instanceof UnreadableCredentialsError) throw error;
      log.debug({ code: codeOf(error), reason: describeError(error) }, 'the switch is down');
    }
    emit(up, labels, isUp ? 1 : 0);
    emit(requests, labels, snmp.traffic.requests);
    emit(retries, labels, snmp.traffic.retries);
    return undefined;
  },
};

export async function readSystem(snmp: SwitchDevice['snmp'], signal: AbortSignal) {
  const { snmpEngineTime, sysDescr, sysName, sysUpTime } = scalars;
  const [description, name, ticks, engineTime] = await snmp.get([sysDescr, sysName, sysUpTime, snmpEngineTime], signal);
  const hundredths = toNumber(ticks);
  return {
    name: toText(name),
    version: /\bVersion ([^\s,]+)/i.exec(toText(description))?.[1] ?? '',
    // Prefers snmpEngineTime, which wraps after 68 years, because sysUpTime (in 1/100 s) wraps after 497 days.
    uptimeSeconds: toNumber(engineTime) ?? (hundredths === undefined ? undefined : hundredths / 100),
  };
}
