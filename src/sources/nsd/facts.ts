import type { DiscoveryFacts, Service } from '../../config/services.ts';
import { defineFacts } from '../../engine/insight.ts';

export interface NsdFacts extends DiscoveryFacts {
  readonly service: Service;
  /** Whether NSD's control channel answered in this cycle. */
  readonly answers: boolean;
  /** Set if it has not answered because the request has timed out. */
  readonly hasTimedOut?: true;
  /** All zones from the configuration and from the catalog zone. */
  readonly zones: readonly string[];
  /** Catalog zones that NSD rejects. */
  readonly invalidCatalogs: readonly string[];
  /** Zones that expired because their primary was unreachable for too long. */
  readonly expired: readonly string[];
}

export const nsdFacts = defineFacts<NsdFacts>('nsd');
