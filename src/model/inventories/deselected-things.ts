import type { ClusterValues } from '../../config/cluster-values.ts';
import { matchesWildcard } from '../../sources/probes/facts.ts';
import type { KnownThing } from './things.ts';

/** Whether a missing thing is gone because the configuration no longer selects it. The learner does this for targets. */
export function isDeselected({ kind, name }: KnownThing, values: ClusterValues | undefined): boolean {
  if (kind === 'source') return true;
  if (!values) return false;
  const { exporters, links, roles } = values;
  switch (kind) {
    case 'link':
      return links?.every((pattern) => !matchesWildcard(pattern, name)) === true;
    case 'exporter':
      return exporters?.includes(name) === false;
    case 'daemon_socket':
      return exporters?.length === 0;
    case 'bgp_role':
      // Peers are `internal` without any setting.
      return (['transit', 'host'] as const).some((role) => name.endsWith(` ${role}`) && roles?.[role].length === 0);
    default:
      return false;
  }
}
