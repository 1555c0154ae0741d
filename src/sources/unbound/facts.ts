import type { DiscoveryFacts, Service } from '../../config/services.ts';
import { defineFacts } from '../../engine/insight.ts';

export interface UnboundFacts extends DiscoveryFacts {
  readonly service: Service;
  /** Whether unbound responded on its control channel in this cycle. */
  readonly answers: boolean;
  /** Set if it has not answered because the request has timed out. */
  readonly hasTimedOut?: true;
}

export const unboundFacts = defineFacts<UnboundFacts>('unbound');
