import { nvmeHealthOf } from '../drives.ts';
import type { Board, BoardDrive, BoardSensor, Scale } from './board.ts';

type Json = Readonly<Record<string, unknown>>;

/**
 * Returns all resources by path, with the quirks of Supermicro X10 firmware 3.80: `@odata.type` has no version,
 * `MemberId` is spelled `MemberID`, and empty memory slots report 0 °C.
 */
export function buildResources(board: Board): Readonly<Record<string, Json>> {
  const collection = (name: string, ...members: string[]): Json => ({
    '@odata.type': `#${name}Collection.${name}Collection`,
    Name: `${name} Collection`,
    'Members@odata.count': members.length,
    Members: members.map((path) => ({ '@odata.id': path })),
  });
  const modules = Object.fromEntries(
    board.sensors
      .filter(({ name }) => name.includes('-DIMM'))
      .map((sensor, index) => [
        `/redfish/v1/Systems/1/Memory/${index + 1}`,
        buildMemoryModule(sensor, index, board.failedModules),
      ]),
  );
  return {
    '/redfish/v1': {
      '@odata.type': '#ServiceRoot.ServiceRoot',
      RedfishVersion: '1.0.1',
      Systems: { '@odata.id': '/redfish/v1/Systems' },
      Chassis: { '@odata.id': '/redfish/v1/Chassis' },
      Managers: { '@odata.id': '/redfish/v1/Managers' },
      SessionService: { '@odata.id': '/redfish/v1/SessionService' },
    },
    '/redfish/v1/Systems': collection('ComputerSystem', '/redfish/v1/Systems/1'),
    '/redfish/v1/Systems/1': buildSystem(board),
    '/redfish/v1/Systems/1/Memory': collection('Memory', ...Object.keys(modules)),
    ...modules,
    ...buildStorage(board.drives, collection),
    '/redfish/v1/Systems/1/Processors': collection('Processor', '/redfish/v1/Systems/1/Processors/1'),
    '/redfish/v1/Systems/1/Processors/1': {
      Id: '1',
      Name: 'Processor',
      Model: 'Intel(R) Xeon(R) CPU E5-2680 v4',
      Status: { State: 'Enabled', Health: 'OK' },
    },
    '/redfish/v1/Chassis': collection('Chassis', '/redfish/v1/Chassis/1'),
    '/redfish/v1/Chassis/1': {
      Id: '1',
      Name: 'Computer System Chassis',
      PhysicalSecurity: {
        IntrusionSensorNumber: 170,
        IntrusionSensor: board.intruded ? 'HardwareIntrusion' : 'Normal',
      },
      Thermal: { '@odata.id': '/redfish/v1/Chassis/1/Thermal' },
      Power: { '@odata.id': '/redfish/v1/Chassis/1/Power' },
    },
    '/redfish/v1/Chassis/1/Thermal': buildThermal(board),
    '/redfish/v1/Chassis/1/Power': buildPower(board),
    '/redfish/v1/Managers': collection('Manager', '/redfish/v1/Managers/1'),
    '/redfish/v1/Managers/1': {
      Id: '1',
      Name: 'Manager',
      FirmwareVersion: board.firmware,
      DateTime: `${new Date().toISOString().slice(0, 19)}+00:00`,
      LogServices: { '@odata.id': '/redfish/v1/Managers/1/LogServices' },
    },
    '/redfish/v1/Managers/1/LogServices': collection('LogService', '/redfish/v1/Managers/1/LogServices/Log1'),
    '/redfish/v1/Managers/1/LogServices/Log1': {
      Id: 'Log1',
      Name: 'SEL Log Service',
      MaxNumberOfRecords: 512,
      Entries: { '@odata.id': '/redfish/v1/Managers/1/LogServices/Log1/Entries' },
    },
    '/redfish/v1/Managers/1/LogServices/Log1/Entries': {
      'Members@odata.count': board.events.length,
      Members: board.events.map(({ isCritical = false, loggedAt }, index) => ({
        Id: String(index + 1),
        EntryType: 'SEL',
        ...(loggedAt && { Created: `${new Date(1000 * loggedAt).toISOString().slice(0, 19)}+00:00` }),
        Severity: isCritical ? 'Critical' : 'OK',
        ...(isCritical && { Message: 'Uncorrectable ECC in P1-DIMMA1' }),
      })),
    },
  };
}

function buildSystem(board: Board): Json {
  return {
    Id: '1',
    Name: 'System',
    Manufacturer: 'Supermicro',
    Model: 'SYS-6028U-TR4+',
    PowerState: board.powerOn ? 'On' : 'Off',
    Status: { State: 'Enabled', Health: board.failedModules.size > 0 ? 'Critical' : 'OK' },
    Memory: { '@odata.id': '/redfish/v1/Systems/1/Memory' },
    Processors: { '@odata.id': '/redfish/v1/Systems/1/Processors' },
    ...(board.drives.length > 0 ? { Storage: { '@odata.id': STORAGE_PATH } } : {}),
  };
}

const STORAGE_PATH = '/redfish/v1/Systems/1/Storage';

/** A controller with its drives (DSP2046, Storage and Drive); empty if the BMC reports no drives. */
function buildStorage(
  drives: readonly BoardDrive[],
  collection: (name: string, ...members: string[]) => Json,
): Readonly<Record<string, Json>> {
  if (drives.length === 0) return {};
  const controllerPath = `${STORAGE_PATH}/HA-RAID`;
  const pathOf = ({ name }: BoardDrive) => `/redfish/v1/Chassis/HA-RAID.0.StorageEnclosure.0/Drives/${name}`;
  return {
    [STORAGE_PATH]: collection('Storage', controllerPath),
    [controllerPath]: {
      Id: 'HA-RAID',
      Name: 'Storage Controller',
      Status: { State: 'Enabled', Health: 'OK' },
      Drives: drives.map((drive) => ({ '@odata.id': pathOf(drive) })),
    },
    ...Object.fromEntries(drives.map((drive) => [pathOf(drive), buildDrive(drive)])),
  };
}

/** The health of a drive is OK even if it predicts a failure. */
const buildDrive = (drive: BoardDrive): Json => ({
  Id: drive.name,
  Name: drive.name,
  Model: drive.model,
  SerialNumber: drive.serial,
  CapacityBytes: drive.sizeBytes,
  MediaType: drive.isSsd ? 'SSD' : 'HDD',
  PhysicalLocation: { PartLocation: { ServiceLabel: `Bay ${drive.bay}` } },
  FailurePredicted: drive.fault === 'predicted',
  Status: { State: 'Enabled', Health: 'OK' },
  ...(drive.isSsd && buildNvmeHealth(drive)),
});

function buildNvmeHealth(drive: BoardDrive): Json {
  const health = nvmeHealthOf(drive, drive.fault);
  const NVMeSMART = {
    PercentageUsed: health.usedPercent,
    AvailableSparePercent: health.sparePercent,
    AvailableSpareThresholdPercent: 10,
    CriticalWarnings: { SpareCapacityWornOut: drive.fault === 'failing' },
    MediaAndDataIntegrityErrors: health.mediaErrors,
    CompositeTemperatureCelsius: health.celsius,
    PowerOnHours: health.hours,
  };
  return { PredictedMediaLifeLeftPercent: 100 - health.usedPercent, Metrics: { NVMeSMART } };
}

function buildMemoryModule({ name, value }: BoardSensor, index: number, failedSlots: ReadonlySet<string>): Json {
  const slot = name.replace(' Temp', '');
  const health = failedSlots.has(slot) ? 'Critical' : 'OK';
  return {
    Id: String(index + 1),
    DeviceLocator: slot,
    Status: value === undefined ? { State: 'Absent' } : { State: 'Enabled', Health: health },
  };
}

const statusOf = ({ scale, value }: BoardSensor): Json => {
  if (value === undefined || !scale) return { State: 'Absent' };
  const [, lc, lnc, unc, uc] = scale.limits;
  if (value <= lc || value >= uc) return { State: 'Enabled', Health: 'Critical' };
  return { State: 'Enabled', Health: value <= lnc || value >= unc ? 'Warning' : 'OK' };
};

function commonSensorFields(sensor: BoardSensor, index: number): Json {
  const [lnr, lc, lnc, unc, uc, unr] = (sensor.scale as Scale).limits;
  return {
    MemberID: String(index),
    SensorNumber: sensor.number,
    Status: statusOf(sensor),
    UpperThresholdNonCritical: unc,
    UpperThresholdCritical: uc,
    UpperThresholdFatal: unr,
    LowerThresholdNonCritical: lnc,
    LowerThresholdCritical: lc,
    LowerThresholdFatal: lnr,
  };
}

function buildThermal(board: Board): Json {
  const temperatures = board.sensors.filter(({ type }) => type === 1);
  const fans = board.sensors.filter(({ type }) => type === 4);
  return {
    Id: 'Thermal',
    Temperatures: temperatures.map((sensor, index) => ({
      ...commonSensorFields(sensor, index),
      Name: sensor.name,
      ReadingCelsius: sensor.value ?? 0,
      PhysicalContext: 'CPU',
    })),
    Fans: fans.map((sensor, index) => ({
      ...commonSensorFields(sensor, index),
      FanName: sensor.name,
      Reading: sensor.value ?? 0,
      ReadingUnits: 'RPM',
    })),
  };
}

/** X10 boards report only four states of a supply: absent, OK, Warning (failure predicted) and Critical. */
function supplyStatus(bits = 0): Json {
  if ((bits & 0x01) === 0) return { State: 'Absent' };
  if (bits === 0x05) return { State: 'Enabled', Health: 'Warning' };
  return { State: 'Enabled', Health: bits === 0x01 ? 'OK' : 'Critical' };
}

/** Whether the supply is present, and its input is not lost. */
const hasInput = (bits = 0): boolean => (bits & 0x09) === 0x01;

function buildPower(board: Board): Json {
  const rails = board.sensors.filter(({ type }) => type === 2);
  const supplies = board.sensors.filter(({ type }) => type === 8);
  const workingCount = supplies.filter(({ value }) => value === 1).length;
  return {
    Id: 'Power',
    PowerControl: [
      {
        MemberID: '0',
        Name: 'System Power Control',
        PowerConsumedWatts: board.watts,
        PowerMetrics: { IntervalInMin: 60, MinConsumedWatts: 96, MaxConsumedWatts: 341 },
        PowerLimit: { LimitInWatts: 800 },
      },
    ],
    Voltages: rails.map((sensor, index) => ({
      ...commonSensorFields(sensor, index),
      Name: sensor.name,
      ReadingVolts: sensor.value,
    })),
    PowerSupplies: supplies.map((sensor, index) => ({
      MemberID: String(index),
      Name: sensor.name.replace(' Status', ''),
      Status: supplyStatus(sensor.value),
      LineInputVoltage: hasInput(sensor.value) ? 230 : 0,
      PowerCapacityWatts: 1000,
      LastPowerOutputWatts: sensor.value === 1 ? Math.round(board.watts / workingCount) : 0,
      FirmwareVersion: '',
    })),
  };
}
