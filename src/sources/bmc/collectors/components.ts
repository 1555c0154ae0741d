import { type Emit, emitKnown, emitState, gauge, info, type Metric } from '../../../engine/metric.ts';
import { type Component, type ComponentKind, componentHealthStates } from '../hardware/hardware.ts';
import { type BmcCollector, trackUnread } from '../target.ts';

const healthGauge = <const L extends string>(metric: string, label: L, description: string) => ({
  label,
  metric: gauge(metric, {
    help: `Health of ${description}: 1 for the current state, 0 for the others.`,
    labels: ['member', label, 'id', 'state'],
  }),
});

/** For each kind of component: its health metric, and the label that holds the component's name. */
const healthMetrics = {
  drive: healthGauge('bmc_drive_health', 'drive', 'a drive'),
  memory: healthGauge('bmc_memory_health', 'module', 'a memory module'),
  processor: healthGauge('bmc_processor_health', 'processor', 'a processor'),
  system: healthGauge('bmc_system_health', 'system', 'the server'),
  chassis: healthGauge('bmc_chassis_health', 'chassis', 'a chassis and its components'),
  controller: healthGauge('bmc_storage_controller_health', 'controller', 'a storage controller'),
  volume: healthGauge('bmc_volume_health', 'volume', 'a volume of a storage controller'),
  battery: healthGauge('bmc_battery_health', 'battery', 'a battery'),
  manager: healthGauge('bmc_manager_health', 'manager', 'the BMC'),
  pcie_device: healthGauge('bmc_pcie_device_health', 'device', 'a PCIe device'),
  network_adapter: healthGauge('bmc_network_adapter_health', 'adapter', 'a network adapter'),
  nic: healthGauge('bmc_nic_health', 'nic', 'a network port'),
  redundancy: healthGauge('bmc_redundancy_health', 'redundancy', 'a redundant group of power supplies or fans'),
} as const satisfies Record<Exclude<ComponentKind, 'firmware'>, unknown>;
const nicLink = gauge('bmc_nic_link_up', {
  help: '1 if the network port has a link, 0 if not.',
  labels: ['member', 'nic', 'id'],
});
const firmware = info('bmc_firmware_info', {
  help: 'Version of each firmware component of the server (Redfish only).',
  labels: ['member', 'component', 'id', 'version'],
});
const lifeLeft = gauge('bmc_drive_life_left_ratio', {
  help: 'Remaining share of the rated write endurance of a drive.',
  labels: ['member', 'drive', 'id'],
});
const driveInfo = info('bmc_drive_info', {
  help: 'Slot, model and serial number of a drive.',
  labels: ['member', 'drive', 'id', 'slot', 'model', 'serial', 'media'],
});

export const components: BmcCollector = {
  name: 'components',
  help: 'Health of drives, memory, CPUs, controllers, volumes, chassis and the system, if the BMC reports it.',
  metrics: [...Object.values(healthMetrics).map(({ metric }) => metric), nicLink, firmware, lifeLeft, driveInfo],
  entryKeys: { components: ['kind', 'id'] },
  async collect({ client: { bmc, member }, emit, reportItemError, reportUnread, signal }) {
    const unread = trackUnread(reportUnread);
    const componentList = await bmc.components(signal, reportItemError, unread.report);
    for (const component of componentList) emitComponent(emit, member, component);
    return { components: componentList, unreadComponents: unread.names };
  },
};

function emitComponent(emit: Emit, member: string, component: Component): void {
  const { id, isLinkUp, kind, lifeLeftRatio, name, details, version } = component;
  if (kind === 'firmware') {
    if (version !== undefined) emit(firmware, { member, component: name, id, version }, 1);
    return;
  }
  const { label, metric }: { label: string; metric: Metric } = healthMetrics[kind];
  if (component.health)
    emitState(emit, metric, { member, [label]: name, id }, 'state', componentHealthStates, component.health);
  emitKnown(emit, nicLink, { member, nic: name, id }, isLinkUp);
  emitKnown(emit, lifeLeft, { member, drive: name, id }, lifeLeftRatio);
  if (!details) return;
  const { media = '', model = '', serial = '', slot = '' } = details;
  emit(driveInfo, { member, drive: name, id, slot, model, serial, media }, 1);
}
