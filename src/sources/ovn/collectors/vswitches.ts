import { counter, type Emit, emitKnown, emitValues, gauge } from '../../../engine/metric.ts';
import type { Vswitch, VswitchCollector } from '../vswitch/client.ts';
import { listInstanceInterfaces, listUninstalledPorts } from '../vswitch/instance-ports.ts';
import type { Datapath } from '../vswitch/status.ts';
import { findFailedInterfaces, readUplinks } from '../vswitch/uplinks.ts';

const interfaceLabels = ['member', 'interface', 'direction'] as const;
const datapathLabels = ['member', 'datapath'] as const;

const interfaceCounter = (name: string, help: string) => counter(name, { help, labels: interfaceLabels });
const datapathGauge = (name: string, help: string) => gauge(name, { help, labels: datapathLabels });

/** The keys are names in the column `statistics`, without the prefix `rx_` or `tx_`. */
const interfaceCounters = {
  packets: interfaceCounter('ovn_vswitch_interface_packets_total', 'Packets on the interface.'),
  errors: interfaceCounter('ovn_vswitch_interface_errors_total', 'Packets with errors on the interface.'),
  dropped: interfaceCounter('ovn_vswitch_interface_drops_total', 'Packets dropped by the interface.'),
} as const;
const interfaceUp = gauge('ovn_vswitch_interface_up', {
  help: '1 if the interface has a link.',
  labels: ['member', 'interface'],
});
const failedCount = gauge('ovn_vswitch_interfaces_failed', {
  help: 'Interfaces that Open vSwitch cannot open, including those of instances.',
  labels: ['member'],
});
const failedInterface = gauge('ovn_vswitch_interface_failed', {
  help: '1 for an interface that Open vSwitch cannot open, such as an uplink port.',
  labels: ['member', 'interface'],
});
const lookups = counter('ovn_vswitch_datapath_lookups_total', {
  help: 'Flow lookups of the datapath by result.',
  labels: [...datapathLabels, 'result'],
});
/** The keys are properties of `Datapath`. */
const datapathGauges = {
  flows: datapathGauge('ovn_vswitch_datapath_flows', 'Flows in the datapath.'),
  flowLimit: datapathGauge('ovn_vswitch_datapath_flows_limit', 'Current limit of flows in the datapath.'),
  connections: datapathGauge('ovn_vswitch_connections', 'Connections that the datapath tracks.'),
  connectionLimit: datapathGauge(
    'ovn_vswitch_connections_limit',
    'Maximum number of connections that the datapath can track.',
  ),
} as const;
const controllerConnected = gauge('ovn_controller_connected', {
  help: '1 if the ovn-controller of the member is connected to the southbound database, 0 if not.',
  labels: ['member'],
});
const computations = counter('ovn_controller_flow_computations_total', {
  help: 'Flow computations of ovn-controller by kind: full or incremental.',
  labels: ['member', 'kind'],
});

export const vswitches: VswitchCollector = {
  name: 'vswitches',
  scope: 'vswitch',
  help: 'Interfaces of Open vSwitch on each member, and datapaths and ovn-controller if their control sockets are configured.',
  metrics: [
    ...[...Object.values(interfaceCounters), interfaceUp, failedCount, failedInterface],
    ...[lookups, ...Object.values(datapathGauges), controllerConnected, computations],
  ],
  isNeeded: (config) => config.vswitches.length > 0,
  async collect({ client, emit, memory, reportItemError, reportUnread, signal }) {
    const { member } = client;
    const vswitch = await client.read(signal);
    const failedInterfaces = findFailedInterfaces(vswitch);
    emitInterfaces(emit, member, vswitch);
    for (const { name } of failedInterfaces) emit(failedInterface, { member, interface: name }, 1);
    const [vswitchd, controller] = await Promise.all([
      client.readVswitchd(signal, memory).catch((error: unknown) => reportItemError('ovs-vswitchd', error)),
      client.readControllerStatus(signal).catch((error: unknown) => reportItemError('ovn-controller', error)),
    ]);
    if (vswitchd?.problem === 'silent') reportUnread('ovs-vswitchd');
    const datapaths = vswitchd?.datapaths ?? [];
    for (const datapath of datapaths) {
      const labels = { member, datapath: datapath.name };
      for (const [result, count] of Object.entries(datapath.lookups ?? {})) emit(lookups, { ...labels, result }, count);
      emitValues(emit, datapathGauges, labels, datapath);
    }
    if (controller) {
      if (controller.state !== 'silent' && controller.state !== 'stopped')
        emit(controllerConnected, { member }, controller.state === 'disconnected' ? 0 : 1);
      emitKnown(emit, computations, { member, kind: 'full' }, controller.recomputed);
      emitKnown(emit, computations, { member, kind: 'incremental' }, controller.updated);
    }
    const [settings] = vswitch.table('Open_vSwitch').rows.values();
    return {
      vswitch: {
        member,
        failedInterfaces,
        uplinks: readUplinks(vswitch),
        systemId: settings?.external_ids.get('system-id'),
        encapAddresses: settings?.external_ids.get('ovn-encap-ip')?.split(/[\s,]+/),
        controller: controller?.state,
        vswitchd: vswitchd?.problem,
        instancePorts: listInstanceInterfaces(vswitch).length,
        uninstalledPorts: listUninstalledPorts(vswitch),
        connectionsRatio: maxConnectionsRatio(datapaths),
      },
    };
  },
};

function maxConnectionsRatio(datapaths: readonly Datapath[]): number | undefined {
  const ratios = datapaths.flatMap(({ connectionLimit: limit, connections: count }) =>
    limit && count !== undefined ? [count / limit] : [],
  );
  return ratios.length === 0 ? undefined : Math.max(...ratios);
}

const directionPrefixes = { received: 'rx', sent: 'tx' } as const;

function emitInterfaces(emit: Emit, member: string, vswitch: Vswitch): void {
  const rows = [...vswitch.table('Interface').rows.values()];
  emit(failedCount, { member }, rows.filter(({ error }) => error !== undefined).length);
  for (const { admin_state, external_ids, link_state, name, statistics, type } of rows) {
    if (external_ids.has('iface-id') || type === 'patch') continue;
    if (link_state !== undefined && admin_state === 'up')
      emit(interfaceUp, { member, interface: name }, link_state === 'up' ? 1 : 0);
    for (const [direction, prefix] of Object.entries(directionPrefixes)) {
      const labels = { member, interface: name, direction };
      for (const [statistic, metric] of Object.entries(interfaceCounters))
        emitKnown(emit, metric, labels, statistics.get(`${prefix}_${statistic}`));
    }
  }
}
