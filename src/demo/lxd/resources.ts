import { drivesOf } from '../drives.ts';
import { type HostLink, hostLinks, linkStateOf } from '../links.ts';
import { hostCpu, hostLoadOf, hostMemoryBytes } from '../load.ts';
import { isStandalone, members } from '../rack.ts';
import type { RackState } from '../state.ts';
import { hardwareAddress } from './interfaces.ts';
import type { ApiRequest } from './request.ts';

/** `GET /1.0/resources`: the hardware of a Supermicro X10. */
export const showResources = ({ member, state }: ApiRequest) => ({
  cpu: { architecture: 'x86_64', sockets: cpuSockets, total: hostCpu.threads },
  memory: describeMemory(member, state),
  gpu: { cards: [], total: 0 },
  network: describeNetworkCards(member, state),
  storage: describeDisks(member),
  usb: { devices: [], total: 0 },
  pci: { devices: [], total: 0 },
  system: describeSystem(member),
});

const KIB = 1024;

const cpuSockets = Array.from({ length: hostCpu.sockets }, (_, socket) => ({
  name: `Intel(R) Xeon(R) CPU ${hostCpu.model} @ ${(hostCpu.megahertz / 1000).toFixed(2)}GHz`,
  vendor: 'GenuineIntel',
  socket,
  cache: [
    { level: 1, type: 'Data', size: 32 * KIB },
    { level: 1, type: 'Instruction', size: 32 * KIB },
    { level: 2, type: 'Unified', size: 256 * KIB },
    { level: 3, type: 'Unified', size: 30 * KIB * KIB },
  ],
  cores: Array.from({ length: hostCpu.coresPerSocket }, (_, core) => ({
    core,
    die: 0,
    threads: Array.from({ length: hostCpu.threadsPerCore }, (_, thread) => ({
      id: (thread * hostCpu.sockets + socket) * hostCpu.coresPerSocket + core,
      numa_node: socket,
      thread,
      online: true,
      isolated: false,
    })),
    frequency: hostCpu.megahertz,
  })),
  frequency: hostCpu.megahertz,
  frequency_minimum: 1200,
  frequency_turbo: 2900,
}));

function describeMemory(member: string, state: RackState) {
  const used = hostLoadOf(member, state).memoryUsedBytes;
  const node = (numa_node: number) => ({
    numa_node,
    hugepages_used: 0,
    hugepages_total: 0,
    used: used / hostCpu.sockets,
    total: hostMemoryBytes / hostCpu.sockets,
  });
  return {
    nodes: cpuSockets.map(({ socket }) => node(socket)),
    hugepages_total: 0,
    hugepages_used: 0,
    hugepages_size: 2048 * KIB,
    used,
    total: hostMemoryBytes,
  };
}

/** One onboard Intel I350 and two X540-AT2 PCIe cards. */
function describeNetworkCards(member: string, state: RackState) {
  const card = (driver: string, pciBus: string, product: string, ports: readonly HostLink[]) => ({
    driver,
    driver_version: '6.8.0-79-generic',
    ports: ports.map((link, index) => describePort(member, link, index, state)),
    numa_node: 0,
    pci_address: `0000:${pciBus}:00.0`,
    vendor: 'Intel Corporation',
    vendor_id: '8086',
    product,
    product_id: driver === 'igb' ? '1521' : '1528',
    firmware_version: driver === 'igb' ? '1.63, 0x800009fa' : '0x80000389',
  });
  const physicalPorts = (prefix: string) =>
    hostLinks.filter(({ kind, name }) => kind === 'physical' && name.startsWith(prefix));
  const cards = [
    card('igb', '01', 'I350 Gigabit Network Connection', physicalPorts('eno')),
    card('ixgbe', '03', 'Ethernet Controller 10-Gigabit X540-AT2', physicalPorts('enp3')),
    card('ixgbe', '05', 'Ethernet Controller 10-Gigabit X540-AT2', physicalPorts('enp5')),
  ].filter(({ ports }) => ports.length > 0);
  return { cards, total: cards.length };
}

function describePort(member: string, link: HostLink, index: number, state: RackState) {
  const { name, speed } = link;
  const { up } = linkStateOf(member, link, state);
  return {
    id: name,
    address: hardwareAddress(member, name),
    port: index,
    protocol: 'ethernet',
    supported_modes: [`${speed}baseT/Full`],
    supported_ports: ['twisted pair'],
    port_type: 'twisted pair',
    transceiver_type: 'internal',
    auto_negotiation: true,
    link_detected: up,
    // LXD omits the speed of a port without carrier, because the kernel reports none.
    ...(up ? { link_speed: speed, link_duplex: 'full' } : {}),
  };
}

function describeDisks(member: string) {
  const disks = drivesOf(member).map(({ bay, device, isSsd, model, serial, sizeBytes }) => ({
    id: device,
    device: isSsd ? `259:${bay}` : `8:${16 * bay}`,
    model,
    serial,
    type: isSsd ? 'nvme' : 'sata',
    read_only: false,
    size: sizeBytes,
    removable: false,
    numa_node: 0,
    block_size: 4096,
    rpm: isSsd ? 0 : 7200,
    device_id: '',
    partitions: [],
    pci_address: '0000:00:1f.2',
  }));
  return { disks, total: disks.length };
}

const describeSystem = (member: string) => ({
  uuid: '',
  vendor: 'Supermicro',
  product: isStandalone ? 'SYS-5028D-TN4T' : 'SYS-6028R-TRT',
  family: 'SMC X10',
  version: '0123456789',
  sku: '',
  serial: `S16${members.findIndex(({ name }) => name === member) + 1}00X`,
  type: 'physical',
  firmware: { vendor: 'American Megatrends Inc.', date: '10/05/2020', version: '3.4' },
  chassis: { vendor: 'Supermicro', type: 'Main Server Chassis', serial: '', version: '' },
  motherboard: {
    vendor: 'Supermicro',
    product: isStandalone ? 'X10SDV-TLN4F' : 'X10DRi-T',
    serial: '',
    version: '1.02',
  },
});
