import { SourceError } from '../../../engine/errors.ts';
import { merge } from '../../../engine/merge.ts';
import { type Emit, emitKnown, gauge, info } from '../../../engine/metric.ts';
import type { Rows } from '../../../protocols/snmp/client.ts';
import { toNumber } from '../../../protocols/snmp/value.ts';
import type { SwitchConfig } from '../config.ts';
import type { Interface, Interfaces, SwitchCollector } from '../device.ts';
import type { SwitchPortFacts } from '../facts.ts';
import { errDisableColumns } from '../mib.ts';
import { mibMetric } from '../native.ts';

const portLabels = ['switch', 'ifName', 'ifAlias'] as const;

const portMetrics = (
  [
    ['gauge', 'ifAdminStatus', 'Configured state of the port: 1 up, 2 down, 3 testing.'],
    [
      'gauge',
      'ifOperStatus',
      'State of the port: 1 up, 2 down, 3 testing, 4 unknown, 5 dormant, 6 not present, 7 a lower layer is down.',
    ],
    ['gauge', 'ifHighSpeed', 'Speed of the port in Mbit/s.'],
    ['counter', 'ifHCInOctets', 'Received bytes.'],
    ['counter', 'ifHCOutOctets', 'Transmitted bytes.'],
    ['counter', 'ifInErrors', 'Received frames with errors.'],
    ['counter', 'ifOutErrors', 'Frames not transmitted because of errors.'],
    ['counter', 'ifInDiscards', 'Valid received frames that were dropped.'],
    ['counter', 'ifOutDiscards', 'Frames dropped because the port was congested.'],
    ['counter', 'dot3StatsFCSErrors', 'Received frames with a wrong checksum.'],
    ['gauge', 'dot3StatsDuplexStatus', 'Duplex mode of the port: 1 unknown, 2 half, 3 full.'],
  ] as const
).map(([type, name, help]) => ({ name, metric: mibMetric(type, name, portLabels, help) }));

const errDisabled = mibMetric(
  'gauge',
  'cErrDisableIfStatusCause',
  ['switch', 'ifName', 'ifAlias', 'cErrDisableIfStatusVlanIndex'],
  'Reason why IOS has disabled the port, such as 2 (bpduGuard), 6 (linkFlap) or 14 (stormControl).',
);
const portInfo = info('switch_port_info', { help: 'Role of a port.', labels: ['switch', 'ifName', 'role'] });
const missingRows = gauge('switch_column_rows_missing', {
  help: 'Number of ports that are missing at the end of an interface table column because the agent truncated it.',
  labels: ['switch', 'column'],
});

export const interfaces: SwitchCollector<SwitchConfig> = {
  name: 'interfaces',
  help: 'State, speed, traffic and errors of all interfaces, with the names of the MIB objects as metric names.',
  metrics: [...portMetrics.map(({ metric }) => metric), errDisabled, portInfo, missingRows],
  entryKeys: { ports: ['ifName'] },
  async collect({ client, config: { roles }, emit, reportItemError, signal }) {
    const interfaceTable = await client.interfaces(signal);
    const { all: allPorts } = interfaceTable;
    const switchLabel = { switch: client.name };
    for (const { ifAlias, ifName, numericColumns } of allPorts)
      for (const { metric, name } of portMetrics)
        emitKnown(emit, metric, merge(switchLabel, { ifName, ifAlias }), numericColumns[name]);
    const newErrors = client.countNewErrors(allPorts);
    const ports = allPorts.map((port) => describePort(port, roles, newErrors.get(port.ifName)));
    for (const { ifName, role } of ports) if (role) emit(portInfo, merge(switchLabel, { ifName, role }), 1);
    for (const [column, count] of interfaceTable.missingRowCounts) {
      emit(missingRows, merge(switchLabel, { column }), count);
      if (count > 0)
        reportItemError(column, new SourceError('protocol', `the column is truncated: ${count} ports are missing`));
    }
    const disabled = emitDisabled(emit, client.name, interfaceTable, await client.snmp.walk(errDisableColumns, signal));
    // Omits ports that are missing from a truncated table, so that they do not count as down.
    const portsWithStatus = ports.filter((_, index) => allPorts[index]?.numericColumns.ifOperStatus !== undefined);
    return {
      ports: portsWithStatus.map((port) => (disabled.has(port.ifName) ? { ...port, isErrDisabled: true } : port)),
    };
  },
};

/** Emits the cause for each err-disabled port, and returns the names of these ports. */
function emitDisabled(
  emit: Emit,
  switchName: string,
  { byIndex }: Interfaces,
  rows: Rows<keyof typeof errDisableColumns>,
): ReadonlySet<string> {
  const disabled = new Set<string>();
  for (const [index, { cErrDisableIfStatusCause }] of rows) {
    const [ifIndex = '', cErrDisableIfStatusVlanIndex = ''] = index.split('.');
    const port = byIndex.get(ifIndex);
    const cause = toNumber(cErrDisableIfStatusCause);
    if (!port || cause === undefined) continue;
    const { ifAlias, ifName } = port;
    if (cause > 0) disabled.add(ifName);
    emit(errDisabled, { switch: switchName, ifName, ifAlias, cErrDisableIfStatusVlanIndex }, cause);
  }
  return disabled;
}

const UP = 1;
const HALF_DUPLEX = 2;

function describePort(
  { ifAlias, ifName, numericColumns }: Interface,
  roles: SwitchConfig['roles'],
  newErrors: number | undefined,
): SwitchPortFacts {
  const role = Object.entries(roles).find(([, pattern]) => pattern.test(ifAlias))?.[0];
  return {
    ifName,
    ifAlias,
    isEnabled: numericColumns.ifAdminStatus === UP,
    isUp: numericColumns.ifOperStatus === UP,
    ...(numericColumns.dot3StatsDuplexStatus === HALF_DUPLEX ? { isHalfDuplex: true } : {}),
    ...(newErrors ? { newErrors } : {}),
    ...(role === undefined ? {} : { role }),
  };
}
