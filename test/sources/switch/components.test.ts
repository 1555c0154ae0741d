import { expect, test } from 'vitest';
import { encode, encodeNumber, tags } from '../../../src/demo/switch/ber.ts';
import { SourceError } from '../../../src/engine/errors.ts';
import type { SnmpClient } from '../../../src/protocols/snmp/client.ts';
import { readComponents } from '../../../src/sources/switch/components/components.ts';
import { SwitchDevice } from '../../../src/sources/switch/device.ts';
import type { SwitchComponentFacts } from '../../../src/sources/switch/facts.ts';
import { startAgent } from '../../protocols/snmp/agent.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { manualTable, table } from './table.ts';

async function componentsOf(...tables: readonly ReturnType<typeof table>[]): Promise<readonly string[]> {
  const agent = await startAgent(tables.flat());
  const signal = generousTimeout();
  const components = await readComponents(new SwitchDevice('sw01', agent.client), signal);
  await agent.close();
  return components.map(({ health, kind, name, reading }: SwitchComponentFacts) =>
    [kind, name, health, ...(reading === undefined ? [] : [reading])].join(' '),
  );
}

const entity = '1.3.6.1.2.1.47.1.1.1.1';
const [supply, fan, module] = [6, 7, 9];
const enterprises = '1.3.6.1.4.1';
const port = (index: number, name: string) => table('1.3.6.1.2.1.31.1.1.1', { [index]: { 1: name } });

interface Device {
  readonly mib: string;
  /** Enterprise number of the vendor below 1.3.6.1.4.1, which the view of the SNMP user needs. */
  readonly vendor?: string;
  readonly tables: readonly ReturnType<typeof table>[];
  readonly components: readonly string[];
}

const oid = (kind: number) => encode(tags.oid, Buffer.of(0x2b, 6, 1, 4, 1, 11, 2, 3, 7, 8, 3, kind));

/** In the format of each vendor's responses. The manual has the same list. */
const devices: Readonly<Record<string, Device>> = {
  'Arista EOS': {
    mib: 'ENTITY-STATE-MIB, ENTITY-SENSOR-MIB',
    vendor: '30065',
    tables: [
      table(entity, {
        100711000: { 2: 'Power supply 1', 5: supply, 7: '' },
        100712000: { 2: 'Power supply 2', 5: supply, 7: '' },
        100601000: { 2: 'Fan tray 1', 5: fan, 7: '' },
        100006001: { 2: 'Cpu temp sensor', 5: 8, 7: '' },
      }),
      table('1.3.6.1.2.1.131.1.1.1', {
        100711000: { 3: 3, 5: Buffer.of(0) },
        100712000: { 3: 2, 5: Buffer.of(0x10) },
        100601000: { 3: 3, 5: Buffer.of(0x04) },
      }),
      table('1.3.6.1.2.1.99.1.1.1', { 100006001: { 1: 8, 2: 9, 3: 1, 4: 967, 5: 1 } }),
      table(`${enterprises}.30065.3.12.1.1.1`, { 100006001: { 3: 950, 4: 1050 } }),
    ],
    components: [
      'temperature Cpu temp sensor warning 96.7',
      'fan Fan tray 1 warning',
      'supply Power supply 1 ok',
      'supply Power supply 2 failed',
    ],
  },
  'Cisco Catalyst (IOS, IOS-XE)': {
    mib: 'CISCO-ENVMON-MIB',
    vendor: '9',
    tables: [
      table(`${enterprises}.9.9.13.1.3.1`, { 1006: { 2: 'SW#1, Sensor#1, GREEN', 3: 33, 6: 1 } }),
      table(`${enterprises}.9.9.13.1.4.1`, { 1: { 2: 'Switch#1, Fan#1', 3: 1 } }),
      table(`${enterprises}.9.9.13.1.5.1`, {
        1: { 2: 'Sw1, PSA Normal', 3: 1 },
        2: { 2: 'Sw1, PSB Failed', 3: 6 },
        3: { 2: 'Sw1, PSC Not Present', 3: 5 },
      }),
    ],
    components: [
      ...['temperature SW#1, Sensor#1 ok 33', 'fan Switch#1, Fan#1 ok'],
      ...['supply Sw1, PSA ok', 'supply Sw1, PSB failed', 'supply Sw1, PSC absent'],
    ],
  },
  // The table also lists modules. An empty bay is offEnvOther.
  'Cisco Nexus': {
    mib: 'CISCO-ENTITY-FRU-CONTROL-MIB, CISCO-ENTITY-SENSOR-MIB',
    vendor: '9',
    tables: [
      port(436207616, 'Ethernet1/1'),
      table(entity, {
        22: { 2: 'Nexus9000', 5: module, 7: 'Slot 1' },
        470: { 2: 'AC power supply', 5: supply, 7: 'PowerSupply-1' },
        471: { 2: 'AC power supply', 5: supply, 7: 'PowerSupply-2' },
        472: { 2: 'AC power supply', 5: supply, 7: 'PowerSupply-3' },
        534: { 2: 'Fan Module', 5: fan, 7: 'Fan-1' },
        21590: { 5: 8, 7: 'module-1 FRONT' },
        21591: { 5: 8, 7: 'module-1 BACK' },
        26381: { 5: 8, 7: 'Ethernet1/1(celsius)' },
      }),
      table(`${enterprises}.9.9.117.1.1.2.1`, { 22: { 2: 2 }, 470: { 2: 2 }, 471: { 2: 8 }, 472: { 2: 1 } }),
      table(`${enterprises}.9.9.117.1.4.1.1`, { 534: { 1: 3 } }),
      table(`${enterprises}.9.9.91.1.1.1.1`, {
        21590: { 1: 8, 2: 9, 3: 0, 4: 41, 5: 1 },
        21591: { 1: 8, 2: 9, 3: 0, 4: 85, 5: 1 },
        26381: { 1: 8, 2: 9, 3: 0, 4: 75, 5: 1 },
      }),
      table(`${enterprises}.9.9.91.1.2.1.1`, {
        ...{ '21590.1': { 2: 20, 3: 4, 4: 80 }, '21590.2': { 2: 10, 3: 4, 4: 70 } },
        ...{ '21591.1': { 2: 20, 3: 4, 4: 80 }, '21591.2': { 2: 10, 3: 4, 4: 70 } },
        '26381.1': { 2: 20, 3: 4, 4: 70 },
      }),
    ],
    components: [
      ...['temperature module-1 FRONT ok 41', 'temperature module-1 BACK failed 85', 'fan Fan-1 failed'],
      ...['supply PowerSupply-1 ok', 'supply PowerSupply-2 failed', 'supply PowerSupply-3 absent'],
    ],
  },
  // A unit without redundant supply has the state notPresent.
  'Cisco CBS': {
    mib: 'CISCOSB-Physicaldescription-MIB',
    vendor: '9',
    tables: [
      table(`${enterprises}.9.6.1.101.53.15.1`, {
        1: { 2: 1, 3: 6, 4: 1, 5: 5, 10: 71, 11: 1, 12: 69, 13: 75 },
        2: { 2: 1, 3: 5, 4: 6, 5: 5, 10: 50, 11: 1, 12: 69, 13: 75 },
      }),
    ],
    components: [
      ...['temperature unit 1 warning 71', 'temperature unit 2 ok 50'],
      ...['fan 1 of unit 1 ok', 'fan 2 of unit 1 absent', 'fan 1 of unit 2 failed', 'fan 2 of unit 2 absent'],
      ...['supply main of unit 1 ok', 'supply redundant of unit 1 failed'],
      ...['supply main of unit 2 ok', 'supply redundant of unit 2 absent'],
    ],
  },
  'Cisco SG': {
    mib: 'CISCOSB-HWENVIROMENT',
    vendor: '9',
    tables: [
      table(`${enterprises}.9.6.1.101.83.1.1.1`, { 67109249: { 2: 'fan1', 3: 1 } }),
      table(`${enterprises}.9.6.1.101.83.1.2.1`, { 67109185: { 2: 'ps1', 3: 1 }, 67109186: { 2: 'ps2', 3: 6 } }),
    ],
    components: ['fan fan1 ok', 'supply ps1 ok', 'supply ps2 failed'],
  },
  // SONiC has its own numbers for power supplies.
  SONiC: {
    mib: 'CISCO-ENTITY-FRU-CONTROL-MIB',
    vendor: '9',
    tables: [
      table(entity, { 1: { 5: 3, 7: 'Chassis' }, 2: { 5: module, 7: 'MGMT' } }),
      table(`${enterprises}.9.9.117.1.1.2.1`, { 1: { 2: 2 }, 2: { 2: 8 } }),
    ],
    components: ['supply 1 ok', 'supply 2 failed'],
  },
  // A power supply without input is present (3). ENTITY-STATE-MIB lacks the state of some components.
  'Juniper EX and QFX': {
    mib: 'JUNIPER-MIB',
    vendor: '2636',
    tables: [
      table(entity, { 2: { 5: supply, 7: 'PSU 0' }, 3: { 5: supply, 7: 'PSU 1' } }),
      table('1.3.6.1.2.1.131.1.1.1', { 2: { 3: 3, 5: Buffer.of(0x02) }, 3: { 3: 1, 5: Buffer.of(0x80) } }),
      table(`${enterprises}.2636.3.1.15.1`, {
        '2.1.1.0': { 5: 'Power Supply 0', 6: 7, 8: 6 },
        '2.1.2.0': { 5: 'Power Supply 1', 6: 7, 8: 2 },
        '2.1.3.0': { 5: 'Power Supply 2', 6: 7, 8: 3 },
        '4.1.1.1': { 5: 'Fan Tray 0', 6: 13, 8: 8 },
        '7.1.0.0': { 5: 'FPC 0', 6: 3, 8: 6 },
      }),
    ],
    components: [
      ...['fan Fan Tray 0 failed', 'supply Power Supply 0 ok', 'supply Power Supply 1 absent'],
      'supply Power Supply 2 failed',
    ],
  },
  'Aruba CX': {
    mib: 'ARUBAWIRED-POWERSUPPLY-MIB, ARUBAWIRED-FAN-MIB, ARUBAWIRED-TEMPSENSOR-MIB',
    vendor: '47196',
    tables: [
      table(`${enterprises}.47196.4.1.1.3.11.2.1.1`, {
        '1.1': { 3: '1/1', 4: 'ok' },
        '1.2': { 3: '1/2', 4: 'fault_input' },
        '1.3': { 3: '1/3', 4: 'fault_absent' },
      }),
      table(`${enterprises}.47196.4.1.1.3.11.5.1.1`, { '1.1.1': { 4: '1/1/1', 5: 'ok' } }),
      table(`${enterprises}.47196.4.1.1.3.11.3.1.1`, { '1.1.1.1': { 5: '1/1-Inlet-Air', 6: 'normal', 7: 24_000 } }),
    ],
    components: [
      ...['temperature 1/1-Inlet-Air ok', 'fan 1/1/1 ok'],
      ...['supply 1/1 ok', 'supply 1/2 failed', 'supply 1/3 absent'],
    ],
  },
  'ProCurve, ArubaOS-Switch': {
    mib: 'HP-ICF-CHASSIS',
    vendor: '11',
    tables: [
      table(`${enterprises}.11.2.14.11.1.2.6.1`, {
        1: { 2: { encoded: oid(1) }, 4: 2, 7: 'Power Supply Sensor' },
        2: { 2: { encoded: oid(2) }, 4: 4, 7: 'Fan Sensor' },
        3: { 2: { encoded: oid(3) }, 4: 4, 7: 'Over temperature Sensor' },
        4: { 2: { encoded: oid(1) }, 4: 5, 7: 'Redundant Power Supply Sensor' },
      }),
    ],
    components: [
      ...['temperature Over temperature Sensor ok', 'fan Fan Sensor ok', 'supply Power Supply Sensor failed'],
      'supply Redundant Power Supply Sensor absent',
    ],
  },
  'Dell OS10': {
    mib: 'DELLEMC-OS10-CHASSIS-MIB',
    vendor: '674',
    tables: [
      table(`${enterprises}.674.11000.5000.100.4.1.2.1.1`, { 1: { 4: 1 }, 2: { 4: 8 } }),
      table(`${enterprises}.674.11000.5000.100.4.1.2.2.1`, { 1: { 4: 1 } }),
      table(`${enterprises}.674.11000.5000.100.4.1.2.3.1`, { 1: { 7: 1 }, 2: { 7: 8 } }),
    ],
    components: ['fan 1 ok', 'fan 2 failed', 'supply 1 ok', 'supply 2 failed'],
  },
  'Dell OS9': {
    mib: 'DELL-NETWORKING-CHASSIS-MIB',
    vendor: '6027',
    tables: [
      table(`${enterprises}.6027.3.26.1.4.6.1`, { '2.1.1': { 4: 1 }, '2.1.2': { 4: 3 } }),
      table(`${enterprises}.6027.3.26.1.4.7.1`, { '2.1.1': { 4: 2 } }),
    ],
    components: ['fan 2.1.1 failed', 'supply 2.1.1 ok', 'supply 2.1.2 absent'],
  },
  'Dell N series': {
    mib: 'Dell-Vendor-MIB',
    vendor: '674',
    tables: [
      table(`${enterprises}.674.10895.3000.1.2.110.7.1.1`, { 67109249: { 2: 'fan1_unit1', 3: 1 } }),
      table(`${enterprises}.674.10895.3000.1.2.110.7.2.1`, { 67109185: { 2: 'ps1_unit1', 3: 3 } }),
    ],
    components: ['fan fan1_unit1 ok', 'supply ps1_unit1 failed'],
  },
  'H3C and HPE Comware': {
    mib: 'HH3C-LswDEVM-MIB, HH3C-ENTITY-EXT-MIB',
    vendor: '25506',
    tables: [
      table(`${enterprises}.25506.8.35.9.1.2.1`, { 1: { 2: 1 }, 2: { 2: 2 }, 3: { 2: 4 } }),
      table(`${enterprises}.25506.8.35.9.1.1.1`, { 1: { 2: 1 } }),
      // This table reports an error for the empty slot.
      table(entity, { 11: { 5: supply, 7: 'PSU 1' }, 12: { 5: supply, 7: 'PSU 2' }, 13: { 5: supply, 7: 'PSU 3' } }),
      table(`${enterprises}.25506.2.6.1.1.1.1`, { 11: { 19: 2 }, 12: { 19: 51 }, 13: { 19: 51 } }),
    ],
    components: ['fan 1 ok', 'supply 1 ok', 'supply 2 failed', 'supply 3 absent'],
  },
  Huawei: {
    mib: 'HUAWEI-ENTITY-EXTENT-MIB',
    vendor: '2011',
    tables: [
      table(`${enterprises}.2011.5.25.31.1.1.18.1`, { '0.1': { 5: 1, 6: 1 }, '0.2': { 5: 2, 6: 2 } }),
      table(`${enterprises}.2011.5.25.31.1.1.10.1`, { '0.1': { 6: 1, 7: 2 } }),
    ],
    components: ['fan 0.1 failed', 'supply 0.1 ok', 'supply 0.2 absent'],
  },
  // The agent has the same state for a failed power supply and a disconnected one, which counts as absent.
  MikroTik: {
    mib: 'MIKROTIK-MIB',
    vendor: '14988',
    tables: [
      table(`${enterprises}.14988.1.1.3.100.1`, {
        17: { 2: 'cpu-temperature', 3: 45, 4: 1 },
        7001: { 2: 'fan-state', 3: 0, 4: 6 },
        7401: { 2: 'psu1-state', 3: 0, 4: 6 },
        7402: { 2: 'psu2-state', 3: 1, 4: 6 },
      }),
    ],
    components: ['fan fan ok', 'supply psu1 ok', 'supply psu2 absent'],
  },
  // The sensor of a power supply without input has the status unavailable (2).
  FortiSwitch: {
    mib: 'ENTITY-SENSOR-MIB',
    tables: [
      table(entity, {
        4: { 2: 'Sensor, Type: Temperature', 5: 8, 7: 'Sensor1' },
        6: { 2: 'Sensor, Type: Power Supply', 5: 8, 7: 'PSU1' },
        7: { 2: 'Sensor, Type: Power Supply', 5: 8, 7: 'PSU2' },
        8: { 2: 'Sensor, Type: Power Supply', 5: 8, 7: 'PSU3' },
        9: { 2: 'Sensor, Type: Fan', 5: 8, 7: 'Fan1' },
      }),
      table('1.3.6.1.2.1.99.1.1.1', {
        4: { 1: 8, 2: 9, 3: 0, 4: 31, 5: 1 },
        6: { 1: 12, 2: 9, 3: 0, 4: 1, 5: 1 },
        7: { 1: 12, 2: 9, 3: 0, 4: 2, 5: 2 },
        8: { 1: 12, 2: 9, 3: 0, 4: 2, 5: 3 },
        9: { 1: 1, 2: 9, 3: 0, 4: 40, 5: 1 },
      }),
    ],
    components: ['fan Fan1 ok', 'supply PSU1 ok', 'supply PSU2 absent', 'supply PSU3 failed'],
  },
  'Ruckus and Brocade ICX': {
    mib: 'FOUNDRY-SN-AGENT-MIB',
    vendor: '1991',
    tables: [
      table(`${enterprises}.1991.1.1.1.2.1.1`, { 1: { 2: '', 3: 2 }, 2: { 2: '', 3: 3 } }),
      table(`${enterprises}.1991.1.1.1.3.1.1`, { 1: { 2: 'Fan', 3: 2 }, 2: { 2: 'Fan', 3: 3 } }),
    ],
    components: ['fan 1 ok', 'fan 2 failed', 'supply 1 ok', 'supply 2 absent'],
  },
  'UniFi and EdgeSwitch': {
    mib: 'FASTPATH-BOXSERVICES-PRIVATE-MIB',
    vendor: '4413',
    tables: [
      table(`${enterprises}.4413.1.1.43.1.6.1`, { '1.0': { 3: 2 }, '1.1': { 3: 3 } }),
      table(`${enterprises}.4413.1.1.43.1.7.1`, { '1.0': { 3: 2 }, '1.1': { 3: 5 } }),
    ],
    components: ['fan 1.0 ok', 'fan 1.1 failed', 'supply 1.0 ok', 'supply 1.1 failed'],
  },
  Netgear: {
    mib: 'FASTPATH-BOXSERVICES-PRIVATE-MIB',
    vendor: '4526',
    tables: [
      table(`${enterprises}.4526.10.43.1.6.1`, { 0: { 3: 2 } }),
      table(`${enterprises}.4526.10.43.1.7.1`, { 0: { 3: 2 }, 1: { 3: 1 } }),
    ],
    components: ['fan 0 ok', 'supply 0 ok', 'supply 1 absent'],
  },
  'Extreme VOSS': {
    mib: 'RAPID-CITY',
    vendor: '2272',
    tables: [
      table(`${enterprises}.2272.1.4.8.1.1`, { 1: { 2: 3 }, 2: { 2: 4 }, 3: { 2: 2 } }),
      table(`${enterprises}.2272.1.101.1.1.4.1`, {
        '1.1': { 3: 'Tray 1 Fan 1', 4: 2 },
        '1.2': { 3: 'Tray 1 Fan 2', 4: 3 },
      }),
      table(`${enterprises}.2272.1.101.1.1.2.1`, { 1: { 2: 'CPU', 3: 89, 4: 88, 5: 90, 6: 2 } }),
    ],
    components: [
      ...['temperature CPU warning', 'fan Tray 1 Fan 1 ok', 'fan Tray 1 Fan 2 failed'],
      ...['supply 1 ok', 'supply 2 failed', 'supply 3 absent'],
    ],
  },
  'Extreme EXOS': {
    mib: 'EXTREME-SYSTEM-MIB',
    vendor: '1916',
    tables: [
      table(`${enterprises}.1916.1.1.1.27.1`, { 1: { 2: 2 }, 2: { 2: 4 }, 3: { 2: 1 } }),
      table(`${enterprises}.1916.1.1.1.9.1`, { 101: { 2: 1, 4: 4400 }, 102: { 2: 2, 4: 0 } }),
    ],
    components: ['fan 101 ok', 'fan 102 failed', 'supply 1 ok', 'supply 2 failed', 'supply 3 absent'],
  },
  'Alcatel-Lucent OmniSwitch': {
    mib: 'ALCATEL-IND1-CHASSIS-MIB',
    vendor: '6486',
    tables: [
      table(entity, {
        1: { 5: 3, 7: 'Chassis-1' },
        1001: { 5: supply, 7: 'PS-1' },
        1002: { 5: supply, 7: 'PS-2' },
      }),
      table(`${enterprises}.6486.801.1.1.1.1.1.1.1`, { 1: { 2: 1 }, 1001: { 2: 1 }, 1002: { 2: 7 } }),
      table(`${enterprises}.6486.801.1.1.1.3.1.1.11.1`, { '1.1': { 2: 2 }, '1.2': { 2: 1 }, '1.3': { 2: 0 } }),
      table(`${enterprises}.6486.801.1.1.1.3.1.1.3.1`, { 1: { 4: 4, 5: 60, 6: 96 } }),
    ],
    components: [
      ...['temperature 1 warning', 'fan 1.1 ok', 'fan 1.2 failed', 'fan 1.3 absent'],
      ...['supply PS-1 ok', 'supply PS-2 failed'],
    ],
  },
  'D-Link': {
    mib: 'DLINKSW-ENTITY-EXT-MIB, EQUIPMENT-MIB',
    vendor: '171',
    tables: [
      table(`${enterprises}.171.14.5.1.1.1.1`, { '1.1': { 3: 'Central', 7: 2 } }),
      table(`${enterprises}.171.14.5.1.1.2.1`, { '1.1': { 3: 'Right 1', 4: 2 } }),
      table(`${enterprises}.171.14.5.1.1.3.1`, { '1.1': { 3: '#1 (internal)', 6: 1 }, '1.2': { 3: '#2', 6: 3 } }),
    ],
    components: ['temperature Central failed', 'fan Right 1 failed', 'supply #1 (internal) ok', 'supply #2 absent'],
  },
  'FS and Ruijie': {
    mib: 'FS-SYSTEM-MIB, FS-MIB, RUIJIE-SYSTEM-MIB',
    vendor: '52642, 4881',
    tables: [
      table(`${enterprises}.52642.1.1.10.2.1.1.41.1`, { '1.1': { 3: 4 }, '1.2': { 3: 2 } }),
      table(`${enterprises}.52642.1.1.10.2.1.1.43.1`, { '1.1.1': { 4: 4 }, '1.2.1': { 4: 5 } }),
    ],
    components: ['fan 1.1.1 ok', 'fan 1.2.1 failed', 'supply 1.1 ok', 'supply 1.2 failed'],
  },
};

test.each(Object.entries(devices))('%s', async (_device, { components, tables }) => {
  expect(await componentsOf(...tables)).toEqual(components);
});

test.each<[device: string, tables: readonly ReturnType<typeof table>[], components: readonly string[]]>([
  [
    'an older Extreme VOSS',
    [table(`${enterprises}.2272.1.4.7.1.1`, { 1: { 2: 2 }, 2: { 2: 3 }, 3: { 2: 4 } })],
    ['fan 1 ok', 'fan 2 failed', 'fan 3 absent'],
  ],
  [
    'an older D-Link, whose external supply does not exist or has no power',
    [table(`${enterprises}.171.12.11.1.6.1`, { '1.1': { 3: 3 }, '1.2': { 3: 0 }, '2.1': { 3: 4 }, '2.2': { 3: 5 } })],
    ['supply 1.1 ok', 'supply 1.2 absent', 'supply 2.1 failed', 'supply 2.2 absent'],
  ],
  [
    'an older H3C, with the number of Huawei',
    [
      table(entity, { 31: { 5: supply, 7: 'PSU1' }, 33: { 5: fan, 7: 'FAN1' } }),
      table(`${enterprises}.2011.10.2.6.1.1.1.1`, { 31: { 19: 51 }, 33: { 19: 2 } }),
    ],
    ['fan FAN1 ok', 'supply PSU1 failed'],
  ],
  [
    'a Huawei with slots',
    [
      table(entity, { 705: { 5: supply, 7: 'PWR1' }, 707: { 5: supply, 7: 'PWR2' } }),
      table(`${enterprises}.2011.5.25.31.1.1.1.1`, { 705: { 2: 3 }, 707: { 2: 2 } }),
    ],
    ['supply PWR1 ok', 'supply PWR2 failed'],
  ],
  [
    'a ProCurve whose ENTITY-STATE-MIB has digits instead of bits',
    [
      table(entity, { 8: { 5: supply, 7: 'Power Supply' } }),
      table('1.3.6.1.2.1.131.1.1.1', { 8: { 3: 3, 5: '00000000000' } }),
      table(`${enterprises}.11.2.14.11.1.2.6.1`, { 2: { 2: { encoded: oid(1) }, 4: 2, 7: 'Power Supply 1 Sensor' } }),
    ],
    ['supply Power Supply 1 Sensor failed'],
  ],
])('%s', async (_device, tables, components) => {
  expect(await componentsOf(...tables)).toEqual(components);
});

test('the manual lists the supported components of each switch', () => {
  const nouns = { supply: 'supplies', fan: 'fans', temperature: 'temperatures' };
  const rows = Object.entries(devices).map(([device, { mib, components, vendor = '' }]) => {
    const read = Object.entries(nouns).flatMap(([kind, noun]) =>
      components.some((component) => component.startsWith(kind)) ? noun : [],
    );
    return [device, read.join(', '), mib, vendor];
  });
  expect(manualTable('Power supplies, fans and temperatures')).toEqual(rows);
});

test('a switch that reports nothing has no components', async () => {
  expect(await componentsOf()).toEqual([]);
});

test('the state of a power supply is unknown if no MIB has it', async () => {
  expect(await componentsOf(table(entity, { 10: { 5: supply, 7: 'PSU 1' } }))).toEqual(['supply PSU 1 unknown']);
});

test('the older unit table of an SG300, whose column 11 is the uptime, is not read', async () => {
  const uptime = { encoded: encodeNumber(tags.timeTicks, 360_000) };
  const unit = { 2: 1, 3: 5, 4: 1, 9: 0, 10: 2, 11: uptime, 12: 2, 13: 1, 14: 2 };
  const fans = table(`${enterprises}.9.6.1.101.83.1.1.1`, { 1: { 2: 'fan1', 3: 1 } });
  expect(await componentsOf(table(`${enterprises}.9.6.1.101.53.15.1`, { 1: unit }), fans)).toEqual(['fan fan1 ok']);
});

test('an OmniSwitch with AOS 6 has its temperature range in another column', async () => {
  const chassis = table(`${enterprises}.6486.800.1.1.1.3.1.1.3.1`, { 1: { 4: 62, 6: 4, 7: 60 } });
  expect(await componentsOf(chassis)).toEqual(['temperature 1 warning']);
});

test('tables without access do not affect others', async () => {
  const voss = `${enterprises}.2272.1.4.8.1.1.2`;
  const snmp = {
    get: async (oids: readonly string[]) => oids.map(() => undefined),
    walk: async (columns: Readonly<Record<string, string>>) => {
      if (columns['state'] === voss) return new Map([['1', { state: 3 }]]);
      throw new SourceError('forbidden', 'refused');
    },
  };
  const components = await readComponents(new SwitchDevice('sw01', snmp as unknown as SnmpClient), generousTimeout());
  expect(components).toEqual([{ kind: 'supply', name: '1', health: 'ok' }]);
});

test('a component keeps its name while its state is unknown', async () => {
  let state = 3;
  const states = '1.3.6.1.2.1.131.1.1.1';
  const rows = [
    ...table(entity, { 10: { 5: supply, 7: 'PSU 1' } }),
    ...table(`${enterprises}.2272.1.4.8.1.1`, { 1: { 2: 3 } }),
    { oid: `${states}.3.10`.split('.').map(Number), value: () => encodeNumber(tags.integer, state) },
    { oid: `${states}.5.10`.split('.').map(Number), value: () => encode(tags.octets, Buffer.of(0)) },
  ];
  const agent = await startAgent(rows);
  const device = new SwitchDevice('sw01', agent.client);
  const read = async () => (await readComponents(device, generousTimeout())).map(({ health, name }) => [name, health]);
  expect(await read()).toEqual([['PSU 1', 'ok']]);
  state = 1;
  expect(await read()).toEqual([['PSU 1', 'unknown']]);
  await agent.close();
});
