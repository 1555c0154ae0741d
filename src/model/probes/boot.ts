import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { timing } from '../timing.ts';

/** When the services of the probe's instances should have started, in milliseconds since the epoch. 0 if that is unknown. */
export const bootEndOf = ({ instances }: { readonly instances: readonly InstanceFacts[] }): number =>
  Math.max(
    0,
    ...instances.map(({ lastUsedAt }) =>
      lastUsedAt === undefined ? 0 : 1000 * lastUsedAt + timing.finding.serviceStart,
    ),
  );
