import { amd, type Chip, chip, intel, nvme, sata, unlabelled, zone } from './chips.ts';

/** The temperatures, critical limits and fan speeds of a public listing. Device paths and input numbers are ours. */
export interface Machine {
  readonly name: string;
  readonly source: string;
  readonly chips: readonly Chip[];
  /** The temperature of each CPU and drive. */
  readonly celsius: Readonly<Record<string, number>>;
  /** The speeds of the turning fans. */
  readonly rpms?: readonly number[];
}

const linuxhw = (path: string) => `https://github.com/linuxhw/Sensors/blob/HEAD/${encodeURI(path)}`;
const x399 = 'Desktop/ASRock/X399/X399 Professional Gaming';
const serverBox = 'https://github.com/lollipopkit/flutter_server_box/blob/336b11b8/test/sensors_test.dart';

// biome-ignore format: one chip per line
export const healthyMachines: readonly Machine[] = [
  {
    name: 'a Threadripper whose Tctl and Tccd have an offset',
    source: linuxhw(`${x399}/E7C19DD038F1/ARCH-ROLLING/5.9.9-ARCH1-1/X86_64/B5F250FAD9`),
    chips: [
      chip('enp3s0', [['MAC Temperature', 53.7]]),
      amd([['Tctl', 60.8], ['Tdie', 33.8], ['Tccd1', 58]]),
      amd([['Tctl', 59.4], ['Tdie', 32.4]], 1),
      nvme(0, 36.9, 79.8),
      nvme(1, 37.9, 84.8, 37.9, 44.9),
      zone('iwlwifi_1', 39),
    ],
    celsius: { 'CPU #1': 33.8, 'CPU #2': 32.4, nvme0: 36.9, nvme1: 37.9 },
  },
  {
    name: 'a Ryzen with unconnected inputs at 90 and 95 °C',
    source: serverBox,
    chips: [
      chip('asusec', [['Chipset', 60], ['CPU', 36], ['Motherboard', 34], ['T_Sensor', -40], ['VRM', 20]], [2473]),
      chip('nct6798', [
        ['SYSTIN', 34, 125], ['CPUTIN', 35, 125], ['AUXTIN0', 90, 125], ['AUXTIN1', 34, 125], ['AUXTIN2', 33, 100],
        ['AUXTIN3', 95, 100], ['AUXTIN4', 34, 100], ['PECI Agent 0 Calibration', 36], ['PCH_CHIP_TEMP', 0],
        ['TSI0_TEMP', 44.6], ['TSI1_TEMP', 60],
      ], [0, 1764, 0, 0, 0, 0]),
      nvme(0, 45.9, 79.8),
      amd([['Tctl', 44.9], ['Tccd1', 41], ['Tccd2', 38.5]]),
    ],
    celsius: { CPU: 44.9, nvme0: 45.9 },
    rpms: [2473, 1764],
  },
  {
    name: 'an Intel computer with Wi-Fi',
    source: serverBox,
    chips: [intel(105, 56, [45, 45, 45, 44]), zone('acpitz', 27.8, 119), zone('iwlwifi_1', 56, undefined, 1), nvme(0, 45.9, 84.8, 45.9, 47.9)],
    celsius: { CPU: 56, nvme0: 45.9 },
  },
  {
    name: 'a Ryzen server with unconnected inputs at up to 109 °C',
    source: 'https://github.com/prometheus/node_exporter/issues/1993',
    chips: [amd(unlabelled(55, 55)), chip('nct6793', unlabelled(109, 55.5, 51, 104, 102, 99, 55, 0, 0, 0))],
    celsius: { CPU: 55 },
  },
  {
    name: 'a mini PC with a Ryzen APU',
    source: linuxhw('Desktop/ASRock/4X4-4000/4X4-4000 Series/1FACF364DD2C/DEBIAN-11/5.10.0-14-AMD64/X86_64/4ED27FE851'),
    chips: [amd([['Tctl', 51], ['Tdie', 51]]), nvme(0, 37.9, 84.8, 37.9, 45.9), zone('iwlwifi_1', 44), chip('amdgpu', [['edge', 49]])],
    celsius: { CPU: 51, nvme0: 37.9 },
  },
  {
    name: 'a workstation with two sockets and repeated labels',
    source: linuxhw('Desktop/Dell/Precision/Precision T7610/DD3EE625A269/LINUXMINT-20.3/5.4.0-125-GENERIC/X86_64/7E2D1B00FD'),
    chips: [
      intel(95, 61, [59, 58, 60, 58, 59, 61, 57, 60], 1),
      chip('dell_smm', [
        ['Other', 64], ['Other', 61], ['SODIMM', 52], ['SODIMM', 47], ['Ambient', 23], ['Ambient', 21], ['CPU', 36],
        ['CPU', 54], ['Ambient', 42], ['Ambient', 53],
      ], [985, 976, 587]),
      intel(95, 61, [61, 59, 58, 58, 60, 56, 56, 61]),
    ],
    celsius: { 'CPU #1': 61, 'CPU #2': 61 },
    rpms: [985, 976, 587],
  },
  {
    name: 'an Intel CPU without a package sensor',
    source: linuxhw('Desktop/ASRock/4/4CoreDual-SATA2/A68E87C2E37A/UBUNTU-20.04/5.4.0-42-GENERIC/X86_64/020C7766DF'),
    chips: [intel(100, undefined, [63, 62])],
    celsius: { CPU: 63 },
  },
  {
    name: 'an older AMD CPU with a limit, and an ITE chip',
    source: linuxhw('Desktop/Gigabyte Technology/GA-990/GA-990FXA-UD5/0E2D2171DEF1/GENTOO-2.7/5.5.0-GENTOO-X86_64/X86_64/24BF705591'),
    chips: [amd([['', 17.9, 90]]), chip('radeon', [['', 47, 120]]), chip('fam15h_power', []), chip('it8720', unlabelled(30, 33, 27), [1218, 0, 1175, 1159])],
    celsius: { CPU: 17.9 },
    rpms: [1218, 1175, 1159],
  },
  {
    name: 'an older AMD CPU with a hotter GPU',
    source: linuxhw('Desktop/ASRock/760/760GM-GS3/A9931981ED63/ROSA-12.2/5.10.118-GENERIC-2ROSA2021.1-X86_64/X86_64/88433E4E24'),
    chips: [chip('nouveau', [['', 47, 105]]), amd(unlabelled(30.2))],
    celsius: { CPU: 30.2 },
  },
  {
    name: 'a Raspberry Pi 4',
    source: linuxhw('System On Chip/Raspberry Pi Foundation/Raspberry/Raspberry Pi 4 Model B Rev 1.5/AB56BC5C369A/DEBIAN-11/5.18.0-3-ARM64/AARCH64/D99707EF15'),
    chips: [zone('cpu_thermal', 53.6, 90)],
    celsius: { CPU: 53.6 },
  },
  // The following are parts of a machine's listing.
  {
    name: 'a CPU that its driver reads as 0 °C, and an ACPI limit of 21 °C',
    source: 'https://github.com/lm-sensors/lm-sensors/issues/300',
    chips: [amd(unlabelled(0)), zone('acpitz', 16.8, 20.8), chip('it8792', unlabelled(39, -55, 37), [0, 0, 0]), nvme(0, 47.9, 87.8)],
    celsius: { nvme0: 47.9 },
  },
  {
    name: 'an NVMe drive with a sensor that is stuck above its limit',
    source: 'https://github.com/lm-sensors/lm-sensors/issues/574',
    chips: [nvme(0, 33.9, 79.8, 81.8)],
    celsius: { nvme0: 33.9 },
  },
  {
    name: 'a GPU whose stopped fan reads 65,535 rpm',
    source: 'https://github.com/lm-sensors/lm-sensors/issues/310',
    chips: [chip('amdgpu', [['edge', 81, 100], ['junction', 82, 110], ['mem', 84, 105]], [65_535])],
    celsius: {},
  },
  {
    name: 'SATA drives',
    source: 'https://github.com/petersulyok/smfc/issues/33',
    chips: [sata(3, 26, 60), sata(1, 29, 60), sata(5, 29, 70)],
    celsius: { 'SATA 1:0:0:0': 29, 'SATA 3:0:0:0': 26, 'SATA 5:0:0:0': 29 },
  },
  {
    name: 'the zenpower driver',
    source: 'https://github.com/aristocratos/bashtop/issues/48',
    chips: [{ ...amd([['Tdie', 65.6], ['Tctl', 65.6], ['Tccd1', 64.8], ['Tccd2', 50.2]]), driver: 'zenpower' }],
    celsius: { CPU: 65.6 },
  },
];
