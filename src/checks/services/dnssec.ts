import { dnsServers, signedZones } from '../../model/services/dns.ts';
import { thingOf } from '../../model/things.ts';
import type { Signature } from '../../sources/dns/facts.ts';
import type { CheckInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { enumerate, type Fault, plural } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';

const minSignatureDays = amountLimit(
  2,
  'Minimum remaining validity of DNSSEC signatures, in days. At most a quarter of their whole validity applies.',
);

const dnsSignatureExpiring = defineFault({
  name: 'DnsSignatureExpiring',
  action: 'Sign the zone(s) NAME again',
  stableText: 'the signatures of NAME must be renewed',
  limit: minSignatureDays,
  check: {
    part: 'services',
    find: findExpiringSignatures,
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'warning',
    for: ['30m', 'time to sign the zone and to transfer it to all servers'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-dns', 'Faults'],
  },
});

const DAY_SECONDS = 86_400;

/** Signers renew a signature days before it expires, or halfway through its validity period if that is short. */
const isExpiring = ({ from, until }: Signature, nowSeconds: number, minDays: number): boolean =>
  until - nowSeconds < Math.min(minDays * DAY_SECONDS, (until - from) / 4);

/** Resolvers tolerate a small clock skew. */
const MAX_CLOCK_SKEW_SECONDS = 300;

const isNotYetValid = ({ from }: Signature, nowSeconds: number): boolean => from - nowSeconds > MAX_CLOCK_SKEW_SECONDS;

const isValid = (signature: Signature, nowSeconds: number): boolean =>
  signature.until >= nowSeconds && !isNotYetValid(signature, nowSeconds);

/** One finding for each zone: the servers have the same signatures, unless one has an old version. */
function findExpiringSignatures({ facts, limits, nowMs }: CheckInput): readonly Fault[] {
  const nowSeconds = nowMs / 1000;
  const byZone = new Map<string, (Signature & { readonly group: string })[]>();
  for (const { server, signatures = new Map<string, Signature>() } of dnsServers(facts))
    if (server.role === 'authoritative')
      for (const [zone, signature] of signatures)
        byZone.getOrInsert(zone, []).push({ ...signature, group: server.group });
  return [...byZone].flatMap(([zone, signatures]) => {
    const [earliest] = signatures
      .filter(
        (signature) =>
          isExpiring(signature, nowSeconds, limits.of(minSignatureDays)) || isNotYetValid(signature, nowSeconds),
      )
      .toSorted((a, b) => a.until - b.until);
    if (!earliest) return [];
    // One server with valid signatures is enough for a group, because resolvers try each of its servers.
    const validSignatures = signatures.filter((signature) => isValid(signature, nowSeconds));
    const validGroups = new Set(validSignatures.map(({ group }) => group));
    const isBroken = signatures.some(({ group }) => !validGroups.has(group));
    const hours = Math.floor((earliest.until - nowSeconds) / 3600);
    const expiry = earliest.until < nowSeconds ? 'have expired' : `expire in ${plural(hours, 'hour')}`;
    return [
      {
        state: isBroken ? 'broken' : 'degraded',
        thing: thingOf('zone', zone),
        name: zone,
        text: `the signatures of ${zone} ${isNotYetValid(earliest, nowSeconds) ? 'are not valid yet' : expiry}`,
      },
    ];
  });
}

const dnsDelegationBroken = defineFault({
  name: 'DnsDelegationBroken',
  action: 'Correct the DS record of NAME',
  check: {
    part: 'services',
    find: findBrokenDelegations,
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'warning',
    for: ['10m', 'time for a server to fetch the new keys'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-dns', 'Faults'],
  },
});

/** One finding for each zone, since the parent has one set of DS records for all servers. */
function findBrokenDelegations({ facts }: CheckInput): readonly Fault[] {
  const zones = signedZones(facts);
  const untrusted = new Map<string, string[]>();
  for (const { isTrusted, server, zone } of zones) if (!isTrusted) untrusted.getOrInsert(zone, []).push(server.name);
  return [...untrusted].map(([name, servers]) => {
    const isTrustedElsewhere = zones.some(({ isTrusted, zone }) => zone === name && isTrusted);
    return {
      state: isTrustedElsewhere ? 'degraded' : 'broken',
      thing: thingOf('zone', name),
      name,
      text: `no DS record of ${name} at its parent matches a key on ${enumerate(servers)}, so validating resolvers reject the zone`,
    };
  });
}

export const dnssecFaults: readonly FaultDefinition[] = [dnsSignatureExpiring, dnsDelegationBroken];
