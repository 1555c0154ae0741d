import { readFileSync } from 'node:fs';
import { MonitorClient } from '../../../src/protocols/ceph-monitor/client.ts';
import type { Mode } from '../../../src/protocols/ceph-monitor/handshake.ts';
import { readKeyring } from '../../../src/protocols/ceph-monitor/key.ts';
import type { CephLab } from '../../support/labs/ceph.ts';

/** Opens a client for the monitors of a real cluster, without the source. */
export function openClient({ monitors }: CephLab, keyring: string, modes: readonly Mode[] = ['secure']): MonitorClient {
  const ports = monitors.map(({ addresses: [first = ''] }) => Number(first.split(':').at(-1)));
  return new MonitorClient({
    endpoints: ports.map((port) => ({ host: '127.0.0.1', port })),
    credentials: () => ({
      entity: 'client.rackwatch',
      key: readKeyring(readFileSync(keyring, 'utf8'), 'client.rackwatch'),
    }),
    ...{
      modes,
      loginTimeoutMs: 10_000,
      hedgeMs: 2000,
      maxFrameBytes: 2 ** 24,
      keepaliveMs: 10_000,
      silenceMs: 60_000,
    },
    now: () => performance.now(),
  });
}
