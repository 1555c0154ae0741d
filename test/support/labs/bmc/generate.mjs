// generate.mjs FOLDER NAME ADDRESS PORT CONSOLE_PORT: creates lan.conf, cmds.emu and fru.bin in FOLDER.
// These files configure a simulated BMC of ipmi_sim, with sensors (SDR), event log (SEL) and inventory (FRU) like those of
// a Supermicro X10DRU. POWERED=1 switches its server on.
import { mkdirSync, writeFileSync } from 'node:fs';

const [folder, name, address, port, consolePort] = process.argv.slice(2);
mkdirSync(folder, { recursive: true });

/** Sensor types, units and entities of the IPMI specification, tables 42-3, 43-15 and 43-13. */
const types = { temperature: 1, voltage: 2, fan: 4, chassis: 5, supply: 8, memory: 12 };
const units = { celsius: 1, volt: 4, rpm: 18 };
const entities = { processor: 3, board: 7, memoryModule: 8, supply: 10, chassis: 23, fan: 29, memoryDevice: 32 };

/**
 * Sensors with readings. The thresholds are lower non-recoverable, critical and non-critical, then upper non-critical,
 * critical and non-recoverable. A raw value x means (factor * x + offset) * 10^exponent. Without a reading, scanning is
 * disabled.
 */
const analogSensors = [];

const addTemperature = (sensorName, number, thresholds, reading, entity, instance) =>
  analogSensors.push({
    ...{ name: sensorName, number, thresholds, reading, entity, instance, type: types.temperature },
    ...{ unit: units.celsius, factor: 1, offset: 0, exponent: 0, isSigned: true },
  });

addTemperature('CPU1 Temp', 1, [0, 0, 0, 85, 90, 92], 47, entities.processor, 1);
addTemperature('CPU2 Temp', 2, [0, 0, 0, 85, 90, 92], 91, entities.processor, 2); // upper critical
addTemperature('System Temp', 11, [-9, -7, -5, 80, 85, 90], 27, entities.board, 1);
addTemperature('Peripheral Temp', 12, [-9, -7, -5, 80, 85, 90], 36, entities.board, 2);
addTemperature('PCH Temp', 10, [-11, -8, -5, 90, 95, 100], 41, entities.board, 3);
for (const [i, part] of ['VcpuVRM1', 'VcpuVRM2', 'VmemABVRM', 'VmemCDVRM', 'VmemEFVRM', 'VmemGHVRM'].entries())
  addTemperature(`${part} Temp`, 16 + i, [-9, -7, -5, 95, 100, 105], 36 + i, entities.memoryModule, i + 1);
for (const [i, slot] of ['P1-DIMMA1', 'P1-DIMMB1', 'P1-DIMMC1', 'P1-DIMMD1'].entries())
  addTemperature(`${slot} Temp`, 0xb0 + 4 * i, [1, 2, 4, 80, 85, 90], [33, 34, 35][i], entities.memoryDevice, i + 1);
for (const [i, slot] of ['P2-DIMME1', 'P2-DIMMF1', 'P2-DIMMG1', 'P2-DIMMH1'].entries())
  addTemperature(`${slot} Temp`, 0xd0 + 4 * i, [1, 2, 4, 80, 85, 90], [37, 38, 39][i], entities.memoryDevice, i + 5);

// FAN5 is lower critical, and FAN6 is absent.
for (const [i, reading] of [5300, 5400, 5500, 5600, 400, undefined].entries())
  analogSensors.push({
    ...{ name: `FAN${i + 1}`, number: 0x41 + i, type: types.fan, entity: entities.fan, instance: i + 1, reading },
    ...{ thresholds: [300, 500, 700, 25300, 25400, 25500], unit: units.rpm },
    ...{ factor: 100, offset: 0, exponent: 0, isSigned: false },
  });

const voltages = [
  ['12V', 63, 30, [10.173, 10.299, 10.74, 12.945, 13.26, 13.386], 12.189],
  ['5VCC', 26, 8, [4.246, 4.298, 4.48, 5.39, 5.546, 5.598], 5.026],
  ['3.3VCC', 17, 1, [2.789, 2.823, 2.959, 3.554, 3.656, 3.69], 3.333],
  ['VBAT', 26, 10, [2.376, 2.48, 2.584, 3.494, 3.598, 3.676], 2.532], // lower non-critical
  ['Vcpu1', 9, 0, [1.242, 1.26, 1.395, 1.899, 2.088, 2.106], 1.836],
  ['Vcpu2', 9, 0, [1.242, 1.26, 1.395, 1.899, 2.088, 2.106], 1.827],
  ...['VDIMMAB', 'VDIMMCD', 'VDIMMEF', 'VDIMMGH'].map((bank) => [
    ...[bank, 9, 3, [0.948, 0.975, 1.047, 1.344, 1.425, 1.44], 1.209],
  ]),
  ['5VSB', 26, 6, [4.244, 4.296, 4.478, 5.388, 5.544, 5.596], 5.05],
  ['3.3VSB', 17, 1, [2.789, 2.823, 2.959, 3.554, 3.656, 3.69], 3.299],
  ['1.5V PCH', 9, 6, [1.32, 1.347, 1.401, 1.644, 1.671, 1.698], 1.536],
  ['1.2V BMC', 9, 3, [1.02, 1.047, 1.092, 1.344, 1.371, 1.398], 1.218],
  ['1.05V PCH', 9, 6, [0.87, 0.897, 0.942, 1.194, 1.221, 1.248], 1.05],
];
for (const [i, [sensorName, factor, offset, thresholds, reading]] of voltages.entries())
  analogSensors.push({
    ...{ name: sensorName, number: 0x30 + i, type: types.voltage, entity: entities.board, instance: 20 + i },
    ...{ thresholds, reading, unit: units.volt, factor, offset, exponent: -3, isSigned: false },
  });

/** Sensors with states, as bits. The second power supply is present, has failed and has no input power. */
const discreteSensors = [
  { name: 'Chassis Intru', number: 0xaa, type: types.chassis, states: [], entity: entities.chassis, instance: 1 },
  { name: 'PS1 Status', number: 0xc8, type: types.supply, states: [0], entity: entities.supply, instance: 1 },
  { name: 'PS2 Status', number: 0xc9, type: types.supply, states: [0, 1, 3], entity: entities.supply, instance: 2 },
];

const toByte = (value) => ((value % 256) + 256) % 256;
const toRaw = ({ exponent, factor, offset }, value) => toByte(Math.round((value / 10 ** exponent - offset) / factor));
const hex = (bytes) => bytes.map((byte) => `0x${byte.toString(16).padStart(2, '0')}`).join(' ');
/** Text with its type and length, as in SDR and FRU. */
const textField = (text) => [0xc0 | text.length, ...Buffer.from(text, 'latin1')];

/** Order of the thresholds in a record. */
const rawThresholds = (sensor) => {
  const [lowest, lowerCritical, lower, upper, upperCritical, highest] = sensor.thresholds.map((value) =>
    toRaw(sensor, value),
  );
  return [highest, upperCritical, upper, lowest, lowerCritical, lower];
};

/** Full sensor record, section 43.1. */
const analogRecord = (sensor) => {
  const { entity, exponent, factor, instance, isSigned, number, offset, type, unit } = sensor;
  return [
    ...[0x20, 0, number, entity, instance, 0x7f, 0x68, type, 1],
    // Masks for assertions and deassertions as Supermicro sends them. All six thresholds are readable, none is settable.
    ...[0x95, 0x7a, 0x95, 0x7a, 0x3f, 0],
    ...[isSigned ? 0x80 : 0, unit, 0, 0, factor & 255, (factor >> 2) & 0xc0, offset & 255, (offset >> 2) & 0xc0, 0],
    ...[(exponent & 15) << 4, 0, 0, 0, 0, isSigned ? 0x7f : 0xff, isSigned ? 0x80 : 0],
    ...[...rawThresholds(sensor), 2, 2, 0, 0, 0, ...textField(sensor.name)],
  ];
};

/** Compact sensor record, section 43.2. */
const discreteRecord = ({ entity, instance, name: sensorName, number, type }) => [
  ...[0x20, 0, number, entity, instance, 0x63, 0x40, type, 0x6f, 0xff, 0x7f, 0xff, 0x7f, 0xff, 0x7f, 0xc0],
  ...[0, 0, 0, 0, 0, 0, 0, 0, 0, 0, ...textField(sensorName)],
];

const records = [
  [0x12, [0x20, 0, 0, 0x8f, 0, 0, 0, 7, 1, 0, ...textField('X10DRU-i+')]], // location of the BMC
  [0x11, [0x20, 0, 0x80, 0, 0, 0x10, 0, 7, 1, 0, ...textField('Builtin FRU')]], // location of the inventory
  ...analogSensors.map((sensor) => [1, analogRecord(sensor)]),
  ...discreteSensors.map((sensor) => [2, discreteRecord(sensor)]),
];

const repeat = (bits, count) => Array(count).fill(bits).join(' ');

const analogCommands = (sensor) => {
  const { number, reading, type } = sensor;
  const scanning = reading === undefined ? 'no-scanning' : 'scanning';
  return [
    `sensor_add 0x20 0 ${number} ${type} 1`,
    `sensor_set_threshold 0x20 0 ${number} readable 111111 ${hex(rawThresholds(sensor))}`,
    `sensor_set_hysteresis 0x20 0 ${number} readable 2 2`,
    `sensor_set_event_support 0x20 0 ${number} enable ${scanning} per-state ${repeat('000101010010101', 4)}`,
    ...(reading === undefined ? [] : [`sensor_set_value 0x20 0 ${number} ${hex([toRaw(sensor, reading)])} 0`]),
  ];
};

const discreteCommands = ({ number, states, type }) => [
  `sensor_add 0x20 0 ${number} ${type} 111`,
  `sensor_set_event_support 0x20 0 ${number} enable scanning per-state ${repeat('111111111111111', 4)}`,
  ...states.map((bit) => `sensor_set_bit 0x20 0 ${number} ${bit} 1 0`),
];

/** Entry of the event log, section 32.1. The simulator sets its time. */
const event = (type, sensorNumber, direction, ...data) =>
  `sel_add 0x20 0x02 0 0 0 0 0x20 0x00 0x04 ${hex([type, sensorNumber, direction, ...data, 0xff, 0xff].slice(0, 6))}`;

/** Area of the inventory, padded to a multiple of eight bytes, with its length and checksum. */
const inventoryArea = (...fields) => {
  const bytes = [1, 0, 25, ...fields.flat(), 0xc1];
  while ((bytes.length + 1) % 8) bytes.push(0);
  bytes[1] = (bytes.length + 1) / 8;
  return withChecksum(bytes);
};
const withChecksum = (bytes) => [...bytes, toByte(-bytes.reduce((sum, byte) => sum + byte, 0))];

const board = inventoryArea(
  [0x20, 0x5a, 0x9c], // time of manufacture
  ...['Supermicro', 'X10DRU-i+', `OM${name}`, 'X10DRU-i+'].map(textField),
  0xc0,
);
const product = inventoryArea(
  ...['Supermicro', 'SYS-6028U-TR4+', 'SYS-6028U', '0123', `S-${name}`].map(textField),
  [0xc0, 0xc0],
);
const inventory = Buffer.alloc(256);
Buffer.from([...withChecksum([1, 0, 0, 1, 1 + board.length / 8, 0, 0]), ...board, ...product]).copy(inventory);
writeFileSync(`${folder}/fru.bin`, inventory);

const commands = [
  'mc_setbmc 0x20',
  // Device id 32, firmware 3.88, manufacturer 10876 (Supermicro), product 0x0865.
  'mc_add 0x20 0x20 no-device-sdrs 0x01 0x03 0x88 0xbf 0x2a7c 0x0865',
  'sel_enable 0x20 512 0x02',
  ...records.map(([type, body], index) => `main_sdr_add 0x20 ${hex([index + 1, 0, 0x51, type, body.length, ...body])}`),
  ...analogSensors.flatMap(analogCommands),
  ...discreteSensors.flatMap(discreteCommands),
  event(types.supply, 0xc9, 0x6f, 0x01),
  event(types.supply, 0xc9, 0x6f, 0x03),
  event(types.temperature, 2, 0x01, 0x59, 91, 90),
  event(types.fan, 0x45, 0x01, 0x52, 4, 5),
  event(types.memory, 0xff, 0x6f, 0xa0, 0x00, 0x21), // corrected memory error
  event(types.chassis, 0xaa, 0x6f, 0x00),
  event(types.chassis, 0xaa, 0xef, 0x00),
  'sel_add 0x20 0xc0 0 0 0 0 0x7c 0x2a 0x00 1 2 3 4 5 6', // of the vendor, with a time
  'sel_add 0x20 0xe0 0x7c 0x2a 1 2 3 4 5 6 7 8 9 10 11', // of the vendor, without a time
  `mc_add_fru_data 0x20 0 256 file 0 "${folder}/fru.bin"`,
  'mc_enable 0x20',
];
writeFileSync(`${folder}/cmds.emu`, `${commands.join('\n')}\n`);

// The simulated server is on while this process runs. The process ends with the simulator.
const power = process.env.POWERED ? '  startcmd "tail -f --pid=$PPID /dev/null"\n  startnow true\n' : '';
const guid = Buffer.from(`x10dru-${name}`.padEnd(16, '!').slice(0, 16)).toString('hex');
writeFileSync(
  `${folder}/lan.conf`,
  `name "${name}"
set_working_mc 0x20
  startlan 1
    addr ${address} ${port}
    priv_limit admin
    allowed_auths_callback none md2 md5 straight
    allowed_auths_user none md2 md5 straight
    allowed_auths_operator none md2 md5 straight
    allowed_auths_admin none md2 md5 straight
    guid ${guid}
  endlan
${power}  user 1 false ""       ""            user     10 none md2 md5 straight
  user 2 true  "ADMIN"  "ADMIN"       admin    10 none md2 md5 straight
  user 3 true  "monitor" "s3cret-mon" user     10 none md2 md5 straight
  user 4 true  "longpw" "0123456789abcdefGHI" operator 10 none md2 md5 straight
console ${address} ${consolePort}
`,
);
