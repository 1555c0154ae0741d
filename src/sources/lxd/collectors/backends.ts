import { type Emit, emitState, gauge } from '../../../engine/metric.ts';
import type { BackendHealth } from '../../../protocols/lxd/network-list.ts';

const labels = ['project', 'network', 'vip', 'protocol'] as const;
const states: readonly string[] = ['online', 'offline', 'error'];

const backendState = gauge('lxd_load_balancer_backend_state', {
  help: 'Health of a backend of a load balancer: 1 for the current state, 0 for the others.',
  labels: [...labels, 'backend', 'state'],
});
const online = gauge('lxd_load_balancer_backends_online', {
  help: 'Number of backends of a load balancer address that are online or whose health is unknown.',
  labels,
});

export const backendMetrics = [backendState, online];

export function emitBackends(
  emit: Emit,
  network: Readonly<Record<'project' | 'network', string>>,
  backends: readonly BackendHealth[],
): void {
  const backendsByVip = new Map<string, Map<string, BackendHealth>>();
  for (const health of backends) {
    const key = `${health.vip} ${health.protocol}`;
    const byBackend = backendsByVip.getOrInsertComputed(key, () => new Map<string, BackendHealth>());
    // Backends with the same target address and port count once, because they would have the same labels.
    byBackend.set(health.backend, health);
  }
  for (const byBackend of backendsByVip.values()) {
    const checkedBackends = [...byBackend.values()].filter(({ status }) => states.includes(status));
    for (const { backend, protocol, status, vip } of checkedBackends)
      emitState(emit, backendState, { ...network, vip, protocol, backend }, 'state', states, status);
    const [first] = checkedBackends;
    if (!first) continue;
    const failedCount = checkedBackends.filter(({ status }) => status !== 'online').length;
    emit(online, { ...network, vip: first.vip, protocol: first.protocol }, byBackend.size - failedCount);
  }
}
