import type { Tree } from './redfish-trees.ts';

/*
 * Resources according to the documentation of vendors: their own extensions, and newer schemas in addition to older
 * ones. Written for these tests, not recorded.
 */
const V = '/redfish/v1';
const link = (path: string) => ({ '@odata.id': path });
const ok = { State: 'Enabled', Health: 'OK' };

/** A collection with its members. */
const all = (path: string, members: Record<string, object>): Tree => ({
  [path]: { '@odata.id': path, Members: Object.keys(members).map((id) => link(`${path}/${id}`)) },
  ...Object.fromEntries(
    Object.entries(members).map(([id, body]) => [`${path}/${id}`, { '@odata.id': `${path}/${id}`, Id: id, ...body }]),
  ),
});

const root: Tree = {
  [V]: {
    '@odata.id': V,
    Chassis: link(`${V}/Chassis`),
    Systems: link(`${V}/Systems`),
    Managers: link(`${V}/Managers`),
  },
};

/** HPE: its own summaries, batteries and network adapters; redundant power supplies. */
const ilo5: Tree = {
  ...root,
  ...all(`${V}/Managers`, { 1: { Name: 'Manager', Status: ok } }),
  ...all(`${V}/Systems`, {
    1: {
      Name: 'Computer System',
      PowerState: 'On',
      Status: { Health: 'OK', HealthRollUp: 'OK', State: 'Enabled' },
      MemorySummary: { Status: { HealthRollUp: 'OK' }, TotalSystemMemoryGiB: 256 },
      Oem: {
        Hpe: {
          AggregateHealthStatus: { BiosOrHardwareHealth: { Status: { Health: 'OK' } }, FanRedundancy: 'Redundant' },
          Links: { NetworkAdapters: link(`${V}/Systems/1/BaseNetworkAdapters`) },
        },
      },
    },
  }),
  ...all(`${V}/Systems/1/BaseNetworkAdapters`, {
    1: { Name: 'Ethernet 1Gb 4-port', Status: ok, PhysicalPorts: [{ LinkStatus: 'Up', Status: ok }, { Status: ok }] },
  }),
  ...all(`${V}/Chassis`, {
    1: {
      Name: 'Computer System Chassis',
      Status: ok,
      Power: link(`${V}/Chassis/1/Power`),
      Oem: { Hpe: { SmartStorageBattery: [{ ChargeLevelPercent: 99, Index: 1, Model: '875241-B21', Status: ok }] } },
    },
  }),
  [`${V}/Chassis/1/Power`]: {
    PowerControl: [{ PowerConsumedWatts: 150, Status: ok }],
    PowerSupplies: ['0', '1'].map((MemberId) => ({ MemberId, Name: 'HpeServerPowerSupply', Status: ok })),
    Redundancy: [{ MemberId: '0', Name: 'PowerSupply Redundancy Group 1', Mode: 'Failover', Status: ok }],
  },
};

/** Dell: controllers in two lists, and a battery with its own status. */
const idrac9: Tree = {
  ...root,
  ...all(`${V}/Managers`, { 'iDRAC.Embedded.1': { Name: 'Manager', Status: ok } }),
  ...all(`${V}/Chassis`, { 'System.Embedded.1': { Name: 'Computer System Chassis', Status: ok } }),
  ...all(`${V}/Systems`, {
    'System.Embedded.1': {
      Name: 'System',
      PowerState: 'On',
      Status: { ...ok, HealthRollup: 'OK' },
      ProcessorSummary: { Count: 2, Status: { ...ok, HealthRollup: 'OK' } },
      TrustedModules: [{ FirmwareVersion: '7.2', Status: { State: 'Enabled', Health: 'OK' } }],
      Storage: link(`${V}/Systems/System.Embedded.1/Storage`),
    },
  }),
  ...all(`${V}/Systems/System.Embedded.1/Storage`, {
    'RAID.SL.5-1': {
      Name: 'PERC H755 Front',
      Status: { ...ok, HealthRollup: 'OK' },
      StorageControllers: [{ MemberId: 'RAID.SL.5-1', Name: 'PERC H755 Front', Status: ok }],
      Controllers: link(`${V}/Systems/System.Embedded.1/Storage/RAID.SL.5-1/Controllers`),
      Oem: { Dell: { DellControllerBattery: { Id: 'Battery.Integrated.1:RAID.SL.5-1', PrimaryStatus: 'OK' } } },
    },
  }),
  ...all(`${V}/Systems/System.Embedded.1/Storage/RAID.SL.5-1/Controllers`, {
    'RAID.SL.5-1': { Name: 'PERC', Status: ok },
  }),
};

/** Cisco and Lenovo: ports of network adapters, with the older and the newer property name. */
const cimc: Tree = {
  ...root,
  ...all(`${V}/Managers`, { CIMC: { Name: 'Manager', Status: ok } }),
  ...all(`${V}/Systems`, { WZP2: { Name: 'UCS C220 M5SX', PowerState: 'On', Status: ok } }),
  ...all(`${V}/Chassis`, {
    1: { Name: 'Chassis', Status: ok, NetworkAdapters: link(`${V}/Chassis/1/NetworkAdapters`) },
  }),
  ...all(`${V}/Chassis/1/NetworkAdapters`, {
    MLOM: { Name: 'Adapter', Status: ok, NetworkPorts: link(`${V}/Chassis/1/NetworkAdapters/MLOM/NetworkPorts`) },
    'ob-1': { Name: 'Adapter', Status: ok, Ports: link(`${V}/Chassis/1/NetworkAdapters/ob-1/Ports`) },
  }),
  ...all(`${V}/Chassis/1/NetworkAdapters/MLOM/NetworkPorts`, { 1: { Name: 'Port', LinkStatus: 'Up', Status: ok } }),
  ...all(`${V}/Chassis/1/NetworkAdapters/ob-1/Ports`, { 1: { Name: 'Port', LinkStatus: 'LinkDown', Status: ok } }),
};

/** OpenBMC: fan speeds are sensors, and fans have their own status; redundancy and a battery in subsystems. */
const bmcweb: Tree = {
  ...root,
  ...all(`${V}/Managers`, { bmc: { Name: 'Manager', Status: ok } }),
  ...all(`${V}/Systems`, { system: { Name: 'system', PowerState: 'On', Status: ok } }),
  ...all(`${V}/Chassis`, {
    chassis: {
      Name: 'chassis',
      Status: ok,
      Sensors: link(`${V}/Chassis/chassis/Sensors`),
      ThermalSubsystem: link(`${V}/Chassis/chassis/ThermalSubsystem`),
      PowerSubsystem: link(`${V}/Chassis/chassis/PowerSubsystem`),
    },
  }),
  ...all(`${V}/Chassis/chassis/Sensors`, {
    fantach_fan0: { Name: 'fan0', ReadingType: 'Rotational', Reading: 9000, Status: ok },
  }),
  [`${V}/Chassis/chassis/ThermalSubsystem`]: {
    ...{
      '@odata.id': `${V}/Chassis/chassis/ThermalSubsystem`,
      Fans: link(`${V}/Chassis/chassis/ThermalSubsystem/Fans`),
    },
    Status: ok,
    FanRedundancy: [{ RedundancyType: 'NPlusM', Status: ok }],
  },
  ...all(`${V}/Chassis/chassis/ThermalSubsystem/Fans`, { fan0: { Name: 'fan0', Status: ok } }),
  [`${V}/Chassis/chassis/PowerSubsystem`]: {
    Batteries: link(`${V}/Chassis/chassis/PowerSubsystem/Batteries`),
    Status: ok,
    PowerSupplyRedundancy: [{ RedundancyType: 'Failover', Status: ok }],
  },
  ...all(`${V}/Chassis/chassis/PowerSubsystem/Batteries`, { bbu0: { Name: 'BBU', Status: ok } }),
};

export const newerTrees: Readonly<Record<string, Tree>> = { ilo5, idrac9, cimc, bmcweb };

type DescribeFan = (fan: number) => { readonly id: string; readonly fan: object; readonly sensor: object };

const [FANS, SENSORS] = [`${V}/Chassis/1/ThermalSubsystem/Fans`, `${V}/Chassis/1/Sensors`];

/** A chassis without Thermal, whose five fans are each in two collections. */
function withFanPairs(describe: DescribeFan) {
  const pairs = [1, 2, 3, 4, 5].map((number) => ({ fanId: `Fan.${number}`, ...describe(number) }));
  const speed = { ReadingType: 'Rotational', Reading: 7200, Status: ok };
  const tree: Tree = {
    ...root,
    ...all(`${V}/Managers`, {}),
    ...all(`${V}/Systems`, {}),
    ...all(`${V}/Chassis`, {
      1: { Sensors: link(SENSORS), ThermalSubsystem: link(`${V}/Chassis/1/ThermalSubsystem`) },
    }),
    [`${V}/Chassis/1/ThermalSubsystem`]: { Fans: link(FANS) },
    ...all(FANS, Object.fromEntries(pairs.map(({ fan, fanId }) => [fanId, { Status: ok, ...fan }]))),
    ...all(SENSORS, Object.fromEntries(pairs.map(({ id, sensor }) => [id, { ...speed, ...sensor }]))),
  };
  return { tree, pairs: pairs.map(({ fanId, id }) => ({ fan: `${FANS}/${fanId}`, sensor: `${SENSORS}/${id}` })) };
}

const names = (number: number) => ({ fan: { Name: `Module ${number}` }, sensor: { Name: `Tach ${number}` } });

/** By what connects a fan with its sensor. */
export const fanPairTrees = {
  id: withFanPairs((n) => ({ id: `Fan.${n}`, ...names(n) })),
  name: withFanPairs((n) => ({ id: `s${n}`, fan: { Name: `Fan ${n}` }, sensor: { Name: `Fan ${n}` } })),
  label: withFanPairs((n) => ({
    id: `s${n}`,
    sensor: names(n).sensor,
    fan: { ...names(n).fan, Location: { PartLocation: { ServiceLabel: `Tach ${n}` } } },
  })),
  DataSourceUri: withFanPairs((n) => ({
    id: `s${n}`,
    sensor: names(n).sensor,
    fan: { ...names(n).fan, SpeedPercent: { DataSourceUri: `${SENSORS}/s${n}` } },
  })),
  RelatedItem: withFanPairs((n) => ({
    id: `s${n}`,
    fan: names(n).fan,
    sensor: { ...names(n).sensor, RelatedItem: [link(`${FANS}/Fan.${n}`)] },
  })),
};

export const unconnectedFans = withFanPairs((n) => ({ id: `s${n}`, ...names(n) }));
