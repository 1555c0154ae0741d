import { thingOf } from '../../model/things.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { withSeveralServers } from '../framework/applies.ts';
import { allOf, type CheckContext, type Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { groupSeries, type Measured, measuredCheck } from '../framework/measured.ts';
import { fanOrSupplyIds, findUnhealthyComponents, forEachServer, isWholeSystem } from './servers.ts';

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
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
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
    dashboard: ['rackwatch-hardware', 'Unhealthy parts'],
  },
});

const bmcSystemUnhealthy = defineFault({
  name: 'BmcSystemUnhealthy',
  action: 'Look up the faulty part in the BMC',
  check: {
    part: 'hardware',
    find: findUnhealthyComponents((_, unhealthy) => unhealthy.every(isWholeSystem)),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['15m', 'the alert about the part fires first'],
    thingLabels: ['member'],
    otherLabels: ['system', 'id', 'chassis'],
    dashboard: ['rackwatch-hardware', 'Unhealthy parts'],
  },
});

const bmcChassisFault = defineFault({
  name: 'BmcChassisFault',
  action: 'Check the chassis and the event log of the server',
  metrics: ['bmc_chassis_fault', 'bmc_intrusion'],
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
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['5m', 'some boards report a fault while they start'],
    thingLabels: ['member', 'fault'],
    dashboard: ['rackwatch-hardware', 'Faults by chassis'],
  },
});

const maxVersions = amountLimit(1, 'Maximum number of firmware versions among the servers of one product.');

const BIOS = /^((.* )?bios( .*)?|uefi|system rom)$/i;

type FirmwareLabel = 'member' | 'manufacturer' | 'product' | 'protocol' | 'firmware' | 'component' | 'version';

/** Compares BMCs per protocol, because IPMI and Redfish format the same version differently: "2.78" and "iLO 5 v2.78". */
function findDifferentFirmware(series: readonly Measured<FirmwareLabel>[], { limits }: CheckContext): readonly Fault[] {
  const servers = series.filter(({ labels }) => labels.product !== '');
  return groupSeries(servers, 'manufacturer', 'product').flatMap((ofProduct) => {
    const { manufacturer, product } = ofProduct[0].labels;
    const members = new Set(ofProduct.map(({ labels }) => labels.member));
    const firmware = series.filter(({ labels }) => members.has(labels.member) && (labels.firmware || labels.version));
    return groupSeries(firmware, 'protocol', 'component').flatMap((ofPart): Fault | [] => {
      const versions = new Set(ofPart.map(({ labels }) => labels.firmware || labels.version));
      if (versions.size <= limits.of(maxVersions)) return [];
      const part = ofPart[0].labels.component;
      return {
        state: 'info',
        thing: thingOf('part', manufacturer, product, part || 'BMC'),
        name: product,
        labels: { manufacturer, product, part },
        value: versions.size,
        text: `the servers ${product} have ${versions.size} versions of their ${part || 'BMC'} firmware`,
        details: ofPart.map(({ labels }) => `${labels.member}: ${labels.firmware || labels.version}`),
      };
    });
  });
}

const bmcFirmwareDiffers = defineFault({
  name: 'BmcFirmwareDiffers',
  action: 'Update the older firmware of NAME',
  stableText: 'the servers NAME have different firmware',
  applies: withSeveralServers,
  limit: maxVersions,
  metrics: ['bmc_info', 'bmc_firmware_info'],
  check: measuredCheck({
    part: 'hardware',
    source: bmcFacts,
    metrics: ['bmc_info', 'bmc_firmware_info'],
    labels: ['member', 'manufacturer', 'product', 'protocol', 'firmware', 'component', 'version'],
    isNeeded: ([, , product, , , component = '']) => product !== '' || BIOS.test(component),
    find: findDifferentFirmware,
  }),
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'info',
    for: ['1d', 'an update of all servers takes some time'],
    thingLabels: ['manufacturer', 'product', 'part'],
    dashboard: ['rackwatch-hardware', 'Firmware'],
  },
});

export const componentFaults: readonly FaultDefinition[] = [
  bmcPartUnhealthy,
  bmcSystemUnhealthy,
  bmcChassisFault,
  bmcFirmwareDiffers,
];
