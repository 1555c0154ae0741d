import type { FactsView, HasSeen } from '../engine/insight.ts';
import { bridgeDnsNotVerified } from './bridge-dns.ts';
import { drivesNotVerified } from './drives/health.ts';
import { hostsNotVerified } from './not-verified/hosts.ts';
import type { NotVerified } from './not-verified/item.ts';
import { ovnNotVerified } from './not-verified/ovn.ts';
import { sensorsNotVerified } from './not-verified/sensors.ts';
import {
  instancesNotVerified,
  routersNotVerified,
  routingNotVerified,
  targetsNotVerified,
} from './not-verified/sources.ts';
import { suppliesNotVerified } from './not-verified/supplies.ts';
import { internetNotVerified } from './probes/internet.ts';
import { probesNotVerified } from './probes/probes.ts';
import { sitesNotVerified } from './probes/sites.ts';

const listers: readonly ((facts: FactsView, hasSeen: HasSeen) => readonly NotVerified[])[] = [
  hostsNotVerified,
  instancesNotVerified,
  drivesNotVerified,
  ovnNotVerified,
  routingNotVerified,
  suppliesNotVerified,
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
