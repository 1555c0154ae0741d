import type { DiscoveryFacts, Service } from '../../config/services.ts';
import { defineFacts } from '../../engine/insight.ts';

export interface UnboundFacts extends DiscoveryFacts {
  readonly service: Service;
  /** Whether unbound responded on its control channel in this cycle. */
  readonly answers: boolean;
}

export const unboundFacts = defineFacts<UnboundFacts>('unbound');
