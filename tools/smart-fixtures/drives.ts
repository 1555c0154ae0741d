/** What the mocks of smartctl and nvme print for each drive. The keys are the names of the files that they read. */
export type Outputs = Readonly<Record<string, string>>;

export interface MockDrive {
  /** The line of `smartctl --scan-open`. */
  readonly disk: string;
  readonly type: string;
  /** For `smartctl -i -H`. A drive without it is in standby. */
  readonly info?: string;
  /** For `smartctl -A`. */
  readonly attributes?: string;
  readonly nvme?: { readonly serial: string; readonly log: Readonly<Record<string, number>> };
}

type Attribute = readonly [id: number, name: string, value: number, threshold: number, raw: number | string];

const pad = (value: number) => String(value).padStart(3, '0');

const formatAttributes = (attributes: readonly Attribute[]): string =>
  attributes
    .map(([id, name, value, threshold, raw]) => {
      const failed = threshold > 0 && value <= threshold ? 'FAILING_NOW' : '-';
      return `${String(id).padStart(3)} ${name} 0x0033 ${pad(value)} ${pad(value)} ${pad(threshold)} Pre-fail Always ${failed} ${raw}`;
    })
    .join('\n');

const AVAILABLE = 'SMART support is: Available - device has SMART capability.';
const ENABLED = `${AVAILABLE}\nSMART support is: Enabled`;
const assessed = (hasPassed: boolean) =>
  `SMART overall-health self-assessment test result: ${hasPassed ? 'PASSED' : 'FAILED!'}`;

export function hardDisk(
  disk: string,
  serial: string,
  { hasPassed = true, pending = 0, type = 'sat' } = {},
): MockDrive {
  const attributes = formatAttributes([
    [1, 'Raw_Read_Error_Rate', 83, 44, 204_817_336],
    [5, 'Reallocated_Sector_Ct', hasPassed ? 100 : 4, 10, hasPassed ? 8 : 61_320],
    [7, 'Seek_Error_Rate', 90, 45, 17_301_505_229],
    [9, 'Power_On_Hours', 76, 0, '21345h+12m+03.412s'],
    [188, 'Command_Timeout', 100, 0, 4_295_032_833],
    [194, 'Temperature_Celsius', 36, 0, '36 (0 18 0 0 0)'],
    [197, 'Current_Pending_Sector', 100, 0, pending],
  ]);
  const info = `Device Model:     ST4000NE001-2MA101\nSerial Number:    ${serial}\n${ENABLED}\n${assessed(hasPassed)}`;
  return { disk, type, info, attributes };
}

export const ssd = (disk: string, model: string, serial: string, life: Attribute, pending = 0): MockDrive => ({
  disk,
  type: 'sat',
  info: `Device Model:     ${model}\nSerial Number:    ${serial}\n${ENABLED}\n${assessed(true)}`,
  attributes: formatAttributes([
    [9, 'Power_On_Hours', 95, 0, 20_100],
    [190, 'Airflow_Temperature_Cel', 69, 0, 31],
    [197, 'Current_Pending_Sector', 100, 0, pending],
    life,
  ]),
});

export const sas = (disk: string, type: string, number: number, status = 'OK'): MockDrive => ({
  disk,
  type,
  info: `Vendor:               SEAGATE
Product:              ST1200MM0009
Logical Unit id:      0x5000c500a1b2c3d${number}
Serial number:        W39SAS0${number}
${ENABLED}
SMART Health Status: ${status}`,
  attributes: 'Current Drive Temperature:     34 C\nElements in grown defect list: 3',
});

export const disabled = (disk: string, serial: string): MockDrive => ({
  disk,
  type: 'sat',
  info: `Device Model:     ST4000NE001-2MA101\nSerial Number:    ${serial}\n${AVAILABLE}\nSMART support is: Disabled`,
});

export const virtual = (disk: string): MockDrive => ({
  disk,
  type: 'scsi',
  info: 'Vendor: QEMU\nProduct: QEMU HARDDISK\nSMART support is:     Unavailable - device lacks SMART capability.',
  attributes: 'Current Drive Temperature:     0 C',
});

export function nvme(number: number, values: Readonly<Record<string, number>> = {}): MockDrive {
  const serial = `S4EWNVME${number}`;
  const log = { critical_warning: 0, temperature: 311, avail_spare: 100, percent_used: 7, media_errors: 0, ...values };
  return {
    disk: `/dev/nvme${number}`,
    type: 'nvme',
    info: `Model Number: Samsung SSD 970 EVO Plus 1TB\nSerial Number: ${serial}\n${assessed(log.critical_warning === 0)}`,
    attributes: 'Temperature:                        38 Celsius',
    nvme: { serial, log },
  };
}

const otherCounters = {
  spare_thresh: 10,
  power_on_hours: '9000',
  num_err_log_entries: '2417',
  power_cycles: '80',
  unsafe_shutdowns: '12',
  controller_busy_time: '900',
  data_units_read: '41000000',
  data_units_written: '52000000',
  host_read_commands: '610000000',
  host_write_commands: '720000000',
};

/** nvme-cli 2.3 prints flat JSON. The script of Debian 13 asks for the nested form with `--verbose`. */
export function outputsOf(drives: readonly MockDrive[]): Outputs {
  const files: Record<string, string> = {
    scan: drives.map(({ disk, type }) => `${disk} -d ${type} # mock`).join('\n'),
  };
  const flat: object[] = [];
  const controllers: object[] = [];
  for (const { attributes = '', disk, info, nvme, type } of drives) {
    const name = disk.replace(/.*\//, '');
    if (info) Object.assign(files, { [`${name}.${type}.info`]: info, [`${name}.${type}.attributes`]: attributes });
    if (!nvme) continue;
    const log = { ...otherCounters, ...nvme.log };
    files[`${name}n1.log`] = JSON.stringify(log);
    files[`${name}n1.log.verbose`] = JSON.stringify({
      ...log,
      critical_warning: { value: nvme.log['critical_warning'] },
    });
    flat.push({ DevicePath: `${disk}n1` });
    controllers.push({
      ModelNumber: 'Samsung SSD 970 EVO Plus 1TB',
      Firmware: '2B2QEXM7',
      SerialNumber: nvme.serial,
      Namespaces: [{ NameSpace: `${name}n1`, SectorSize: 512, PhysicalSize: 1e12, UsedBytes: 4e11 }],
    });
  }
  files['list'] = JSON.stringify({ Devices: flat });
  files['list.verbose'] = JSON.stringify({ Devices: [{ Subsystems: [{ Controllers: controllers }] }] });
  return files;
}
