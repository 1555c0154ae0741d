import { isDeepStrictEqual } from 'node:util';
import { knownList } from '../../../model/known-list.ts';
import { normalizePrefix } from '../../../protocols/address.ts';
import { matchesWildcard } from '../../../protocols/wildcard.ts';
import type { CephConfig } from '../../../sources/ceph/config.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import type { FrrConfig } from '../../../sources/frr/config.ts';
import { frrFacts } from '../../../sources/frr/facts.ts';
import type { LxdConfig } from '../../../sources/lxd/config.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { type SwitchConfig, switchConfig } from '../../../sources/switch/config.ts';
import { switchFacts } from '../../../sources/switch/facts.ts';
import { alertsUsing } from '../../alerts/switched-off.ts';
import { type DoctorInput, isFullyRead } from '../input.ts';
import { type UnmatchedLine, unmatched } from './line.ts';

export function unmatchedLinks({ alerts, config, facts, sources }: DoctorInput): readonly UnmatchedLine[] {
  const members = facts.of(lxdFacts).filter((target) => target.facts.devices !== undefined);
  // An unreachable member may have the device.
  if (members.length === 0 || facts.reachability(lxdFacts).some(({ up }) => !up)) return [];
  const devices = [...new Set(members.flatMap((target) => target.facts.devices ?? []))];
  return ['lxd', 'incus'].flatMap((name) => {
    const { links = [] } = (config.sources[name] ?? {}) as Partial<LxdConfig>;
    const usedLinks = devices.map((device) => links.find((link) => matchesWildcard(link.device, device)));
    const metrics = sources
      .flatMap((source) => (source.name === name ? source.collectors : []))
      .flatMap((collector) => (collector.name === 'links' ? collector.metrics.map((metric) => metric.name) : []));
    const alertsForRole = (role: string) =>
      alertsUsing(
        metrics,
        alerts.filter(({ roles }) => roles.length === 0 || roles.includes(role)),
      );
    return links.flatMap((link, index) => {
      if (usedLinks.includes(link)) return [];
      const isShadowed = devices.some((device) => matchesWildcard(link.device, device));
      const reason = isShadowed ? 'an earlier entry matches all of its devices' : 'no member has this device';
      const path = `sources.${name}.links.${index}.device`;
      return [unmatched(path, link.device, reason, isShadowed ? [] : devices, alertsForRole(link.role))];
    });
  });
}

export function unmatchedPools({ config, facts }: DoctorInput): readonly UnmatchedLine[] {
  const { pools = {} } = (config.sources['ceph'] ?? {}) as Partial<CephConfig>;
  const known = knownList(facts, cephFacts, 'pools')?.map(({ name }) => name);
  if (!known) return [];
  return Object.keys(pools)
    .filter((name) => !known.includes(name))
    .map((name) => unmatched(`sources.ceph.pools.${name}`, name, 'Ceph has no pool of this name', known));
}

export function unmatchedPrefixes({ config, facts, views }: DoctorInput): readonly UnmatchedLine[] {
  const { prefixes = [] } = (config.sources['frr'] ?? {}) as Partial<FrrConfig>;
  if (!isFullyRead(views, 'frr')) return [];
  const routeTables = facts.of(frrFacts).flatMap((router) => router.facts.routes ?? []);
  const hasPath = (prefix: string) => routeTables.some(({ paths }) => (paths.get(prefix)?.length ?? 0) > 0);
  return prefixes.flatMap((prefix, index) => {
    if (routeTables.length === 0 || hasPath(normalizePrefix(prefix))) return [];
    return [unmatched(`sources.frr.prefixes.${index}`, prefix, 'no router has a path to this prefix')];
  });
}

/** Roles that match no switch port. The default roles are not reported, because the user did not write them. */
export function unmatchedPortRoles({ config, facts, views }: DoctorInput): readonly UnmatchedLine[] {
  const { roles = {} } = (config.sources['switch'] ?? {}) as Partial<SwitchConfig>;
  const ports = knownList(facts, switchFacts, 'ports');
  if (!ports || !isFullyRead(views, 'switch') || isDeepStrictEqual(roles, defaultRoles)) return [];
  return Object.entries(roles)
    .filter(([role]) => !ports.some((port) => port.role === role))
    .map(([role, pattern]) =>
      unmatched(`sources.switch.roles.${role}`, pattern.source, 'no port has a description that matches'),
    );
}

const defaultRoles = switchConfig.shape.roles.parse(undefined);
