import { codeOf } from '../../../engine/errors.ts';
import { emitKnown, gauge } from '../../../engine/metric.ts';
import { objectOf, textIn } from '../../../protocols/json.ts';
import { type Command, showRpkiCaches, showRpkiConnections } from '../../../protocols/vty/commands.ts';
import { countIn, readList, readObject } from '../../../protocols/vty/json.ts';
import type { FrrCollector, RouterClient } from '../router/client.ts';

const labelNames = ['router', 'vrf', 'mode', 'host', 'port'] as const;

const state = gauge('frr_rpki_cache_state', {
  labels: labelNames,
  help: '1 if bgpd is connected to the RPKI cache (RFC 8210), 0 if not.',
});
const preference = gauge('frr_rpki_cache_preference', {
  labels: labelNames,
  help: 'Preference of the RPKI cache.',
});

/** Retry delay if bgpd lacks the RPKI module. Each failed command costs another start of vtysh. */
const RETRY_MS = 600_000;
const unsupportedUntil = new WeakMap<RouterClient, number>();

export const rpki: FrrCollector = {
  name: 'rpki',
  help: 'RPKI caches of the default VRF, if bgpd has the module.',
  // Sends no request if the daemon does not run, so it can succeed for an unreachable router.
  provesReachable: false,
  metrics: [state, preference],
  async collect({ client, clock, signal, emit }) {
    const now = clock.monotonic();
    if (now < (unsupportedUntil.get(client) ?? 0) || !(await client.router.isEnabled('bgpd', signal))) return undefined;
    const readEntries = async (command: Command, key: string) =>
      readList(readObject(await client.router.readJson(command, signal), 'the reply')[key], key);
    const caches = await readEntries(showRpkiCaches, 'servers').catch((error: unknown) => {
      if (codeOf(error) !== 'unsupported') throw error;
      unsupportedUntil.set(client, now + RETRY_MS);
      return [];
    });
    if (caches.length === 0) return undefined;
    // The list of connections is empty until a cache is connected.
    const connections = await readEntries(showRpkiConnections, 'connections');
    const connected = new Set(connections.filter((cache) => textIn(cache, 'state') === 'connected').map(keyOf));
    for (const cache of caches) {
      const { host, mode, port } = objectOf(cache);
      const address = { mode: String(mode), host: String(host), port: String(port) };
      const labels = { router: client.name, vrf: 'default', ...address };
      emit(state, labels, connected.has(keyOf(cache)) ? 1 : 0);
      emitKnown(emit, preference, labels, countIn(cache, 'preference'));
    }
    return undefined;
  },
};

/** The port is a string for TCP and a number for SSH. */
const keyOf = (cache: unknown): string => {
  const { host, mode, port } = objectOf(cache);
  return `${mode} ${host} ${port}`;
};
