import { gauge, type Metric } from '../../../engine/metric.ts';
import type { PeerEntry } from '../router/bgp-view.ts';

/** Labels of a BGP instance: those of frr_exporter, and `router`. */
export const instanceLabels = ['router', 'vrf', 'afi', 'safi', 'local_as'] as const;
export const familyLabels = [...instanceLabels, 'peer', 'peer_as'] as const;
/** Labels of a session, without its address family. */
export const sessionLabels = ['router', 'vrf', 'local_as', 'peer', 'peer_as'] as const;

export const familyGauge = (name: string, help: string) => gauge(name, { help, labels: familyLabels });
export const sessionGauge = (name: string, help: string) => gauge(name, { help, labels: sessionLabels });

/** Values of `familyLabels`, which include those of `sessionLabels`. */
export const createPeerLabels = (router: string, { family, instance, peer }: PeerEntry) => ({
  router,
  vrf: instance.vrf,
  afi: family.afi,
  safi: family.safi,
  local_as: String(instance.localAs),
  peer: peer.name,
  peer_as: String(peer.remoteAs),
});

/**
 * A gauge whose name ends in `_total` or `_count`. The names are those of frr_exporter, so that its dashboards work.
 * The type is `untyped`, because `gauge` would contradict the name.
 */
export const frrExporterGauge = <const L extends string>(
  name: string,
  labels: readonly L[],
  help: string,
): Metric<L> => ({ name, type: 'untyped', help, labels });
