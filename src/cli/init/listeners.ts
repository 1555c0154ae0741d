import { join } from 'node:path';
import { readSystemFile } from '../../protocols/text-file.ts';
import type { Host } from '../host.ts';
import { sudo } from '../suggest-command.ts';

interface Listener {
  readonly port: number;
  readonly isLoopback: boolean;
  /** Whether it belongs to the user of Debian's packages. Cockpit and containers use the same ports. */
  readonly isOfPackage: boolean;
}

const LISTEN_STATE = '0A';

/** 127.0.0.0/8, also mapped to IPv6, and ::1, in little-endian words. */
const loopbackPattern = /^((0{16}FFFF0000)?.{6}7F|0{24}01000000)$/;

/** The listening TCP sockets of this host. */
export function listListeners({ root }: Host): readonly Listener[] {
  const read = (path: string) => readSystemFile(join(root, path));
  const packageUser = /^prometheus:[^:]*:(\d+):/m.exec(read('etc/passwd'))?.[1];
  const listeners: Listener[] = [];
  for (const line of `${read('proc/net/tcp')}\n${read('proc/net/tcp6')}`.split('\n')) {
    const { 1: local = '', 3: state, 7: user } = line.trim().split(/ +/);
    if (state !== LISTEN_STATE) continue;
    const [address = '', port = ''] = local.split(':');
    listeners.push({
      port: Number.parseInt(port, 16),
      isLoopback: loopbackPattern.test(address),
      isOfPackage: user === packageUser,
    });
  }
  return listeners;
}

/** 9094 is for the mesh of Alertmanagers. */
const portsByUnit = { prometheus: [9090], 'prometheus-alertmanager': [9093, 9094] };

/** Debian starts both programs on all addresses if the user installs them. */
export function describeOpenListeners(host: Host): readonly string[] {
  const open = listListeners(host).filter(({ isLoopback, isOfPackage }) => isOfPackage && !isLoopback);
  const lines: string[] = [];
  for (const [unit, ports] of Object.entries(portsByUnit)) {
    const openPorts = ports.filter((port) => open.some((listener) => listener.port === port));
    if (openPorts.length === 0) continue;
    lines.push(
      `! ${unit} is open to the network on port ${openPorts.join(' and ')}, and by default does not require a login.`,
      `  Restrict it in /etc/default/${unit}, or stop it: ${sudo}systemctl disable --now ${unit}`,
    );
  }
  return lines;
}
