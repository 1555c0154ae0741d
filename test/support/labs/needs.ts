import { accessSync, constants } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

/** Folder in which `newest.sh` unpacks the packages of a suite of Debian. */
const folderOf = (suite: string): string => join(process.env.TMPDIR ?? tmpdir(), 'rackwatch-lab', suite);

/** The labs `newest …` use Debian 13 in the full tier, and sid in `npm run test:explore`. */
const newestFolder = folderOf(process.env.RACKWATCH_TEST_TIER === 'explore' ? 'sid' : 'trixie');

export const newestPrograms = join(newestFolder, 'bin');

/** Folder with the schemas of the newest OVN. */
export const newestSchemas = join(newestFolder, 'root', 'usr', 'share', 'ovn');

const newest = (names: string): string => names.replaceAll(/\S+/g, (name) => join(newestPrograms, name));

/** Debian 12 has no ntfy, so the oldest one is that of Debian 13. */
export const ntfyPrograms = [...new Set([join(folderOf('trixie'), 'bin', 'ntfy'), newest('ntfy')])];

/** A peer of the benchmarks. */
const exporter = (name: string): string => join(folderOf('sid'), 'bin', `prometheus-${name}-exporter`);

/** Folder of the labs with newer releases. */
export const newerFolder =
  process.env.RACKWATCH_NEWER ?? join(process.env.TMPDIR ?? tmpdir(), 'rackwatch-lab', 'newer');

const trees = join(newerFolder, 'trees');

/** Folder of a tree that `newer/tree.sh` builds, or of an existing one. */
export const treeOf = (name: string): string => process.env[`TREE_${name.toUpperCase()}`] ?? join(trees, name);

/** A lab that runs a daemon of a tree. */
const tree = (name: string, program: string): string => `${join(treeOf(name), program)} ip nsenter unshare`;

const lxd = 'lxd lxc lxcfs busybox unsquashfs nft dnsmasq setfattr rsync jq openssl curl ip nsenter';

/** Daemons and requirements of each lab. */
const binaries = {
  lxd,
  isolation: `${lxd} socat ss mkfs.ext4 fsfreeze losetup`,
  installer: 'apt-get dpkg-deb deb-systemd-helper systemctl',
  lxd13: `${tree('incus6', 'usr/bin/lxd')} lxd lxc jq openssl curl`,
  incus6: tree('incus6', 'usr/libexec/incus/incusd'),
  incus7: `${tree('incus7', 'usr/libexec/incus/incusd')} ${tree('ovn25', 'usr/bin/ovn-northd')} ovsdb-server ovs-vsctl`,
  incus75: tree('incus75', 'usr/libexec/incus/incusd'),
  'incus ovn': `${tree('incus6', 'usr/libexec/incus/incusd')} ${tree('incus7', 'usr/libexec/incus/incusd')} ${tree('ovn25', 'usr/bin/ovn-northd')} ovn-controller ovn-nbctl ovs-vsctl /usr/lib/frr/bgpd`,
  faults: 'nft ovsdb-client dnsmasq busybox curl prometheus-node-exporter mkfs.ext4 e2fsck losetup socat',
  ceph18: tree('ceph18', 'usr/bin/ceph-mgr'),
  ceph20: tree('ceph20', 'usr/bin/ceph-mgr'),
  ceph: 'ceph ceph-mon ceph-mgr ceph-osd ceph-mds ceph-authtool monmaptool rbd',
  ovn: 'ovn-nbctl ovn-sbctl ovn-northd ovn-controller ovsdb-server ovsdb-tool ovs-vsctl openssl ip nft curl prometheus-node-exporter',
  ovsdb: 'ovsdb-server ovsdb-tool ovsdb-client',
  ovn25: tree('ovn25', 'usr/bin/ovn-northd'),
  frr: '/usr/lib/frr/bgpd /usr/lib/frr/zebra vtysh gobgp gobgpd ssh-keygen ip prometheus-frr-exporter',
  frr103: tree('frr103', 'usr/bin/prometheus-frr-exporter'),
  frr107: `${tree('frr107', 'usr/lib/frr/bgpd')} vtysh gobgp gobgpd`,
  services: `${tree('services13', 'usr/sbin/unbound')} unbound unbound-control-setup nsd nsd-control haproxy dnsperf dig socat openssl gcc`,
  guest: `${tree('guest6', 'usr/libexec/incus/incusd')} qemu-system-x86_64 qemu-img mke2fs tc socat`,
  'vm incus': `${tree('vm', 'usr/libexec/incus/incus-agent')} mke2fs socat`,
  'vm lxd': `${tree('vm', 'usr/bin/lxd-agent')} mke2fs socat`,
  reboot: 'ethtool rados unbound busybox dig curl jq',
  haproxy: 'haproxy perl',
  nginx: 'nginx ldd nft socat curl wget dnsmasq',
  pyghmi: 'fakebmc ipmitool',
  snmp: 'snmpd snmpsimd snmpget snmpwalk',
  'snmp exporter': `snmpsimd ${exporter('snmp')}`,
  bmc: 'ipmi_sim socat ipmitool ipmi-sensors',
  'ipmi exporter': exporter('ipmi'),
  'blackbox exporter': `openssl ${exporter('blackbox')}`,
  'frr exporter': exporter('frr'),
  'key tools': 'openssl ssh-keygen',
  curl: 'curl openssl',
  'loop mount': 'mkfs.ext4 mount fsfreeze',
  hosts: 'prometheus-node-exporter mkfs.ext4 mount setpriv',
  promtool: 'promtool',
  crushtool: 'crushtool',
  prometheus: 'prometheus promtool',
  'victoria metrics': 'victoria-metrics vmalert',
  alertmanager: 'prometheus promtool prometheus-alertmanager amtool',
  'newest alertmanager': newest('prometheus promtool prometheus-alertmanager amtool victoria-metrics vmalert'),
  tinyproxy: 'tinyproxy',
  'newest ntfy': ntfyPrograms.join(' '),
  'newest compose': newest('docker-compose'),
  'newest ovn': `${newestSchemas}/ovn-nb.ovsschema ${newestSchemas}/ovn-sb.ovsschema`,
  'debian package': `${['minimal12', 'minimal13', 'systemd13'].map((name) => tree(name, 'usr/lib/systemd/systemd')).join(' ')} ${tree('lintian12', 'usr/bin/lintian')} dh dpkg-buildpackage`,
  'monitoring host': `${['bare12', 'bare13'].map((name) => tree(name, 'usr/bin/sudo')).join(' ')} ${ntfyPrograms[0]} npm pgrep`,
  priorities: 'chrt pgrep',
  chromium: '/usr/bin/chromium',
  tarball: 'readelf systemctl systemd-analyze systemd-sysusers systemd-tmpfiles',
  bundle: 'curl ip nsenter unshare chroot setpriv',
} as const;

export type LabName = keyof typeof binaries;

/** Labs that any user can run. The others create network namespaces or use the trees. */
const withoutRoot: readonly LabName[] = [
  'key tools',
  'curl',
  'promtool',
  'crushtool',
  'prometheus',
  'alertmanager',
  'newest alertmanager',
  'tinyproxy',
  'victoria metrics',
  'chromium',
];

/** Whether the lab has programs that are not from Debian 12. */
export const needsNewerRelease = (lab: LabName): boolean =>
  binaries[lab].split(' ').some((binary) => binary.startsWith('/') && !/^\/(usr|lib)\//.test(binary));

/** Labs with programs of sid or experimental, which change without notice. */
export const unstableLabs: readonly LabName[] = [
  'ceph20',
  'frr107',
  'incus75',
  'snmp exporter',
  'ipmi exporter',
  'frr exporter',
  'blackbox exporter',
];

/** Prometheus and Alertmanager of Debian 12, or the newest ones of the tier. */
export type AlertLab = 'alertmanager' | 'newest alertmanager';

/** Command to start a program of this lab. */
export const programOf = (lab: AlertLab, name: string): string => (lab === 'alertmanager' ? name : newest(name));

/** Where this lab has a file of its Debian packages. */
export const packagedFileOf = (lab: AlertLab, path: string): string =>
  lab === 'alertmanager' ? path : join(newestFolder, 'root', path);

export const labNames = Object.keys(binaries) as LabName[];

/** Set in CI, where a lab that cannot run is a failure. */
export const labsRequired = process.env.RACKWATCH_LABS === 'required';

/** Missing requirements of the lab; empty if it can run. */
export function missingFor(lab: LabName): string[] {
  const missing = binaries[lab].split(' ').filter((binary) => !isInstalled(binary));
  return process.getuid?.() === 0 || withoutRoot.includes(lab) ? missing : ['root', ...missing];
}

function isInstalled(binary: string): boolean {
  if (binary.endsWith('.ovsschema')) return may(binary, constants.R_OK);
  if (binary.startsWith('/')) return may(binary, constants.X_OK);
  const path = `${process.env.PATH ?? ''}${delimiter}/usr/sbin${delimiter}/sbin`;
  return path.split(delimiter).some((folder) => may(join(folder, binary), constants.X_OK));
}

function may(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}
