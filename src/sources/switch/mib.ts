/** OIDs from the MIBs. The columns in each constant are read together. */

const ifEntry = '1.3.6.1.2.1.2.2.1';
const ifXEntry = '1.3.6.1.2.1.31.1.1.1';
const dot3StatsEntry = '1.3.6.1.2.1.10.7.2.1';
const cisco = '1.3.6.1.4.1.9.9';

export const scalars = {
  sysDescr: '1.3.6.1.2.1.1.1.0',
  sysUpTime: '1.3.6.1.2.1.1.3.0',
  sysName: '1.3.6.1.2.1.1.5.0',
  snmpEngineTime: '1.3.6.1.6.3.10.2.1.3.0',
} as const;

/** IF-MIB (RFC 2863) and EtherLike-MIB (RFC 3635). */
export const interfaceColumns = {
  ifDescr: `${ifEntry}.2`,
  ifType: `${ifEntry}.3`,
  ifAdminStatus: `${ifEntry}.7`,
  ifOperStatus: `${ifEntry}.8`,
  ifInDiscards: `${ifEntry}.13`,
  ifInErrors: `${ifEntry}.14`,
  ifOutDiscards: `${ifEntry}.19`,
  ifOutErrors: `${ifEntry}.20`,
  ifName: `${ifXEntry}.1`,
  ifHCInOctets: `${ifXEntry}.6`,
  ifHCOutOctets: `${ifXEntry}.10`,
  ifHighSpeed: `${ifXEntry}.15`,
  ifAlias: `${ifXEntry}.18`,
  dot3StatsFCSErrors: `${dot3StatsEntry}.3`,
  dot3StatsDuplexStatus: `${dot3StatsEntry}.19`,
} as const;

/** CISCO-ERR-DISABLE-MIB, indexed by interface and VLAN. */
export const errDisableColumns = { cErrDisableIfStatusCause: `${cisco}.548.1.3.1.1.2` } as const;

/** IEEE8023-LAG-MIB and CISCO-PAGP-MIB, indexed by interface. The latter includes static bundles (`mode on`). */
export const lagColumns = {
  pagpGroupIfIndex: `${cisco}.98.1.1.1.1.8`,
  selectedAggId: '1.2.840.10006.300.43.1.2.1.1.12',
  attachedAggId: '1.2.840.10006.300.43.1.2.1.1.13',
  actorState: '1.2.840.10006.300.43.1.2.1.1.21',
  partnerState: '1.2.840.10006.300.43.1.2.1.1.23',
  partnerSystem: '1.2.840.10006.300.43.1.2.1.1.9',
  partnerKey: '1.2.840.10006.300.43.1.2.1.1.11',
} as const;

/** IF-MIB, ifStackTable, indexed by the upper and the lower interface. */
export const ifStackColumns = { ifStackStatus: '1.3.6.1.2.1.31.1.2.1.3' } as const;

/** LLDP-MIB, indexed by lldpLocPortNum, which may differ from ifIndex. */
export const lldpPortColumns = { id: '1.0.8802.1.1.2.1.3.7.1.3', description: '1.0.8802.1.1.2.1.3.7.1.4' } as const;

/** BRIDGE-MIB: the interface of each bridge port. */
export const bridgePortColumns = { ifIndex: '1.3.6.1.2.1.17.1.4.1.2' } as const;

/** LLDP-MIB, indexed by time, port and neighbour. */
export const lldpNeighborColumns = {
  chassisIdSubtype: '1.0.8802.1.1.2.1.4.1.1.4',
  chassis: '1.0.8802.1.1.2.1.4.1.1.5',
  portIdSubtype: '1.0.8802.1.1.2.1.4.1.1.6',
  port: '1.0.8802.1.1.2.1.4.1.1.7',
  portDescription: '1.0.8802.1.1.2.1.4.1.1.8',
  name: '1.0.8802.1.1.2.1.4.1.1.9',
} as const;

/** CISCO-CDP-MIB, indexed by interface and neighbour. */
export const cdpColumns = { name: `${cisco}.23.1.2.1.1.6`, port: `${cisco}.23.1.2.1.1.7` } as const;

/** CISCO-ENVMON-MIB. Its indexes are unrelated to ifIndex and entPhysicalIndex. */
export const environmentColumns = {
  temperatureName: `${cisco}.13.1.3.1.2`,
  ciscoEnvMonTemperatureStatusValue: `${cisco}.13.1.3.1.3`,
  ciscoEnvMonTemperatureThreshold: `${cisco}.13.1.3.1.4`,
  ciscoEnvMonTemperatureState: `${cisco}.13.1.3.1.6`,
  fanName: `${cisco}.13.1.4.1.2`,
  ciscoEnvMonFanState: `${cisco}.13.1.4.1.3`,
  supplyName: `${cisco}.13.1.5.1.2`,
  ciscoEnvMonSupplyState: `${cisco}.13.1.5.1.3`,
} as const;

/** CISCO-ENTITY-FRU-CONTROL-MIB, indexed by entity. */
export const powerColumns = { cefcFRUPowerOperStatus: `${cisco}.117.1.1.2.1.2` } as const;
export const fanTrayColumns = { cefcFanTrayOperStatus: `${cisco}.117.1.4.1.1.1` } as const;

/** ENTITY-SENSOR-MIB (RFC 3433), indexed by entity. CISCO-ENTITY-SENSOR-MIB has the same columns. */
const sensorColumnsOf = (entry: string) =>
  ({
    type: `${entry}.1`,
    scale: `${entry}.2`,
    precision: `${entry}.3`,
    value: `${entry}.4`,
    status: `${entry}.5`,
  }) as const;
export const sensorColumns = sensorColumnsOf('1.3.6.1.2.1.99.1.1.1');
export const ciscoSensorColumns = sensorColumnsOf(`${cisco}.91.1.1.1.1`);

/** CISCO-ENTITY-SENSOR-MIB, indexed by entity and threshold index. */
export const ciscoThresholdColumns = { relation: `${cisco}.91.1.2.1.1.3`, value: `${cisco}.91.1.2.1.1.4` } as const;

const entPhysicalEntry = '1.3.6.1.2.1.47.1.1.1.1';
/** ENTITY-MIB (RFC 6933). */
export const entityColumns = {
  description: `${entPhysicalEntry}.2`,
  parent: `${entPhysicalEntry}.4`,
  class: `${entPhysicalEntry}.5`,
  name: `${entPhysicalEntry}.7`,
} as const;
/** Changes when hardware is added or removed. */
export const entLastChangeTime = '1.3.6.1.2.1.47.1.4.1.0';

/** ENTITY-STATE-MIB (RFC 4268), indexed by entity. */
export const entityStateColumns = { state: '1.3.6.1.2.1.131.1.1.1.3', alarm: '1.3.6.1.2.1.131.1.1.1.5' } as const;

/** CISCO-PROCESS-MIB and CISCO-MEMORY-POOL-MIB, whose indexes are unrelated. */
export const cpuAndMemoryColumns = {
  cpmCPUTotal1minRev: `${cisco}.109.1.1.1.1.7`,
  cpmCPUTotal5minRev: `${cisco}.109.1.1.1.1.8`,
  poolName: `${cisco}.48.1.1.1.2`,
  ciscoMemoryPoolUsed: `${cisco}.48.1.1.1.5`,
  ciscoMemoryPoolFree: `${cisco}.48.1.1.1.6`,
} as const;

/** CISCO-STACKWISE-MIB, indexed by entity. Empty for switches that cannot be stacked. */
export const stackColumns = { number: `${cisco}.500.1.2.1.1.1`, cswSwitchState: `${cisco}.500.1.2.1.1.6` } as const;
/** cswStackPowerPortLinkStatus, indexed by entity and port. */
export const stackPowerColumns = { link: `${cisco}.500.1.3.2.1.5` } as const;
export const cswRingRedundant = `${cisco}.500.1.1.3.0`;
