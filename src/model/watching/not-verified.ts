import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { drivesNotVerified } from '../hardware/drives/health.ts';
import { bridgeDnsNotVerified } from '../network/bridge-dns.ts';
import { internetNotVerified } from '../probes/internet.ts';
import { probesNotVerified } from '../probes/probes.ts';
import { sitesNotVerified } from '../probes/sites.ts';
import { hostsNotVerified } from './not-verified/hosts.ts';
import type { NotVerified } from './not-verified/item.ts';
import { networksNotVerified } from './not-verified/networks.ts';
import { ovnNotVerified } from './not-verified/ovn.ts';
import { sensorsNotVerified } from './not-verified/sensors.ts';
import {
  instancesNotVerified,
  routersNotVerified,
  routingNotVerified,
  targetsNotVerified,
} from './not-verified/sources.ts';
import { partsNotVerified, powerNotVerified } from './not-verified/stateless-parts.ts';

const listers: readonly ((facts: FactsView, hasSeen: HasSeen) => readonly NotVerified[])[] = [
  hostsNotVerified,
  instancesNotVerified,
  drivesNotVerified,
  networksNotVerified,
  ovnNotVerified,
  routingNotVerified,
  partsNotVerified,
  powerNotVerified,
  sensorsNotVerified,
  routersNotVerified,
  targetsNotVerified,
  probesNotVerified,
  sitesNotVerified,
  internetNotVerified,
  bridgeDnsNotVerified,
];

export const listNotVerified = (facts: FactsView, hasSeen: HasSeen = () => false): readonly NotVerified[] =>
  listers.flatMap((list) => list(facts, hasSeen));
