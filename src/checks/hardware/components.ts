import { thingOf } from '../../model/things.ts';
import { withSeveralServers } from '../framework/applies.ts';
import { allOf, type Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { amountLimit } from '../framework/limit.ts';
import { held, heldAs, heldForeign, recorded } from '../framework/recordings.ts';
import { cluster, delay, promql, template } from '../framework/template.ts';
import { discreteState } from './sensors.ts';
import { fanOrSupplyIds, findUnhealthyComponents, forEachServer, isWholeSystem } from './servers.ts';

const partUnhealthy = heldForeign(
  'bmc_part_unhealthy',
  '{__name__=~"bmc_(memory|processor|storage_controller|volume|battery|manager|pcie_device|network_adapter|nic|redundancy)_health", state=~"warning|critical"}',
);

const findUnhealthyMemory: Find = (context) =>
  findUnhealthyComponents(({ kind }) => kind === 'memory')(context).map((fault) => ({
    formerId: { check: 'BmcMemoryErrors', thing: fault.thing.id },
    ...fault,
  }));

const bmcPartUnhealthy = defineFault({
  name: 'BmcPartUnhealthy',
  action: 'Replace NAME',
  check: {
    part: 'hardware',
    find: allOf(
      findUnhealthyComponents(
        (component) => !isWholeSystem(component) && !['drive', 'memory'].includes(component.kind),
      ),
      findUnhealthyMemory,
    ),
  },
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'warning',
    comment: ['Aggregated over the two states that are not healthy.'],
    expr: promql`max without (state) (${partUnhealthy}) == 1`,
    for: ['5m', 'two readings of a slow BMC'],
    thingLabels: [
      'member',
      'id',
      'module',
      'processor',
      'controller',
      'volume',
      'battery',
      'manager',
      'device',
      'adapter',
      'nic',
      'redundancy',
    ],
    summary:
      '{{ or $labels.module $labels.processor $labels.controller $labels.volume $labels.battery $labels.manager $labels.device $labels.adapter $labels.nic $labels.redundancy }} of {{ $labels.member }} is not healthy',
    description: template`
      The BMC of {{ $labels.member }} reports this part as worn or failed. If several parts have the same name, the
      label id identifies it. The BMC's web page and ipmitool sel elist show the reason and the time. Plan a
      maintenance to replace it.
    `,
    dashboard: ['rackwatch-hardware', 'Unhealthy parts'],
  },
});

const systemUnhealthy = heldForeign(
  'bmc_system_unhealthy',
  '{__name__=~"bmc_(system|chassis)_health", state=~"warning|critical"}',
);

const bmcSystemUnhealthy = defineFault({
  name: 'BmcSystemUnhealthy',
  action: 'Look up the faulty part in the BMC',
  check: {
    part: 'hardware',
    find: findUnhealthyComponents((_, unhealthy) => unhealthy.every(isWholeSystem)),
  },
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'warning',
    comment: [
      'The overall health that the BMC reports, which includes parts that rackwatch cannot read. Aggregated over',
      'the two states.',
    ],
    expr: promql`max without (state) (${systemUnhealthy}) == 1`,
    for: ['15m', 'the alert about the part fires first'],
    thingLabels: ['member'],
    otherLabels: ['system', 'id', 'chassis'],
    reports: (findings) => findings.filter(({ subject }) => subject.kind === 'part'),
    summary: '{{ or $labels.system $labels.chassis }} of {{ $labels.member }} is not healthy',
    description: template`
      The BMC of {{ $labels.member }} reports that the server as a whole is not healthy. Another alert of this server
      names the part. If there is none, see the BMC's web page and its log.
    `,
    dashboard: ['rackwatch-hardware', 'Unhealthy parts'],
  },
});

const bmcChassisFault = defineFault({
  name: 'BmcChassisFault',
  action: 'Check the chassis and the event log of the server',
  check: {
    part: 'hardware',
    find: allOf(
      forEachServer((server) =>
        (server.bmc.chassisFaults ?? []).map((fault) => ({
          state: 'degraded',
          thing: thingOf('chassis', server.owner, fault),
          labels: { fault },
          name: server.owner,
          text: `${server.owner} reports a ${fault.replaceAll('_', ' ')} fault`,
          possibleCauses: /^(power|cooling)$/.test(fault) ? fanOrSupplyIds(server, fault === 'cooling') : [],
        })),
      ),
      forEachServer(({ bmc: { hasIntrusionSensor, isIntruded }, owner }) => {
        const text = `the chassis of ${owner} is or was open`;
        // If the BMC has an intrusion sensor, BmcSensorFault reports it.
        return isIntruded && !hasIntrusionSensor
          ? [
              {
                state: 'degraded',
                thing: thingOf('chassis', owner, 'intrusion'),
                labels: { fault: 'intrusion' },
                name: owner,
                text,
              },
            ]
          : [];
      }),
    ),
  },
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'warning',
    comment: ['If a sensor reports that the chassis is open, BmcSensorFault fires instead.'],
    expr: promql`
      ${heldForeign('bmc_chassis_fault')} == 1
      or label_replace(${heldForeign('bmc_intrusion')} == 1, "fault", "intrusion", "", "")
      unless on (${cluster}, member) ${discreteState}{state="general_chassis_intrusion"}
    `,
    for: ['5m', 'some boards report a fault while they start'],
    thingLabels: ['member', 'fault'],
    summary: '{{ $labels.member }} reports a fault of {{ $labels.fault }}',
    description: template`
      The chassis of {{ $labels.member }} reports a fault of {{ $labels.fault }}. ipmitool chassis status shows it, and
      ipmitool sel elist its time and details.
    `,
    dashboard: ['rackwatch-hardware', 'Faults by chassis'],
  },
});

const maxVersions = amountLimit(1, 'Maximum number of firmware versions among the servers of one product.');

const biosInfo = heldAs(
  'bmc_bios_info',
  'label_replace(bmc_firmware_info{component=~"(?i)(.* )?bios( .*)?|uefi|system rom"}, "part", "$1", "component", "(.*)")',
);

const biosOfProduct = recorded(
  'rackwatch_scrapes:bmc_bios_of_product',
  promql`
    max by (${cluster}, member, part, version) (${biosInfo})
    * on (${cluster}, member) group_left (manufacturer, product) topk by (${cluster}, member) (1, ${held('bmc_info')}{product!=""})
  `,
);

const bmcFirmwareDiffers = defineFault({
  name: 'BmcFirmwareDiffers',
  applies: withSeveralServers,
  limit: maxVersions,
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'info',
    comment: [
      'Aggregated over the servers of one product, which should have equal versions of the BMC, and of the BIOS if',
      'it is reported. Versions are compared per protocol, because IPMI and Redfish format the same version',
      'differently: "2.78" and "iLO 5 v2.78".',
    ],
    expr: promql`
      max by (${cluster}, manufacturer, product) (count by (${cluster}, manufacturer, product, protocol) (count by (${cluster}, manufacturer, product, protocol, firmware) (${held('bmc_info')}{product!="", firmware!=""}))) > ${maxVersions}
      or count by (${cluster}, manufacturer, product, part) (count by (${cluster}, manufacturer, product, part, version) (${biosOfProduct})) > ${maxVersions}
    `,
    for: ['1d', 'an update of all servers takes some time'],
    summary: '{{ or $labels.part "BMC" }} of {{ $labels.product }}: {{ $value }} firmware versions',
    description: template`
      Servers of {{ $labels.manufacturer }} {{ $labels.product }} have had {{ $value }} different firmware versions for
      ${delay}. bmc_info shows the versions of the BMCs, and bmc_firmware_info those of other parts. Update the older
      ones.
    `,
    dashboard: ['rackwatch-hardware', 'Firmware'],
  },
});

export const componentFaults: readonly FaultDefinition[] = [
  bmcPartUnhealthy,
  bmcSystemUnhealthy,
  bmcChassisFault,
  bmcFirmwareDiffers,
];
