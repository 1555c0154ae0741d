import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { listAnycastAddresses } from './services/anycast.ts';
import { listHaproxyServices, listOvnBalancers } from './services/balancers.ts';
import type { OsdUnit } from './services/ceph.ts';
import { listCephDaemons, listOsds } from './services/ceph.ts';
import { listDnsServices } from './services/dns.ts';
import { listGateways } from './services/gateways.ts';
import { listHardware } from './services/hardware.ts';
import { listBondsAndMeshes, listClusterDatabase, listLinkRoles } from './services/lxd.ts';
import { listOvnDaemons } from './services/ovn.ts';
import type { PoolService } from './services/pools.ts';
import { listPools } from './services/pools.ts';
import type { RouterUnit } from './services/routing.ts';
import { listRouters, listRoutingServices } from './services/routing.ts';
import type { ServiceRow } from './services/rows.ts';
import { rowOf } from './services/rows.ts';
import type { Component, Service, Survey } from './services/service.ts';
import { listSwitchServices } from './services/switches.ts';
import type { Locate } from './survival/hosts.ts';
import { createLocator } from './survival/hosts.ts';
import type { ServerMembers } from './survival/server-members.ts';
/** Configured numbers for the services that match. An omitted `member` or `name` matches all. */
export interface Override {
  readonly component: Component;
  readonly member?: string | undefined;
  readonly name?: string | undefined;
  readonly expected?: number | undefined;
  readonly minimum?: number | undefined;
}

/** Everything in the cluster that has redundancy. Used by metrics, checks, the web UI and preflight. */
export interface Services {
  readonly all: readonly Service[];
  readonly rows: readonly ServiceRow[];
  /** `pools` and `cephDaemons` are subsets of `all`. */
  readonly pools: readonly PoolService[];
  readonly cephDaemons: readonly Service[];
  readonly osds: readonly OsdUnit[];
  readonly routers: readonly RouterUnit[];
  readonly locate: Locate;
}

interface Options {
  readonly nowMs: number;
  readonly hasSeen?: HasSeen | undefined;
  readonly servers?: ServerMembers | undefined;
  readonly overrides?: readonly Override[] | undefined;
}

/** The checks and the insights need the same services during a scrape. */
const cache = new WeakMap<FactsView, { readonly options: Options; readonly services: Services }>();

export function listServices(facts: FactsView, options: Options): Services {
  const cached = cache.get(facts);
  if (
    cached &&
    (['nowMs', 'hasSeen', 'servers', 'overrides'] as const).every((key) => cached.options[key] === options[key])
  )
    return cached.services;
  const { hasSeen = () => false, nowMs, overrides = [], servers = {} } = options;
  const isConfigured = (component: string, name: string) =>
    overrides.some((override) => override.component === component && override.name === name);
  const services = survey(
    { isConfigured, facts, nowMs, hasSeen, servers, locate: createLocator(facts, servers) },
    overrides,
  );
  cache.set(facts, { options, services });
  return services;
}

function survey(input: Survey, overrides: readonly Override[]): Services {
  const [osds, routers, cephDaemons] = [listOsds(input), listRouters(input), listCephDaemons(input)];
  const pools = listPools(input, osds);
  const overrideOf = (service: Service) =>
    overrides.find(
      ({ component, member = service.member, name = service.name }) =>
        component === service.of.component && member === service.member && name === service.name,
    );
  const all = [
    ...listHardware(input),
    ...listBondsAndMeshes(input),
    ...listSwitchServices(input),
    ...listClusterDatabase(input),
    ...cephDaemons,
    ...pools,
    ...listOvnDaemons(input),
    ...listGateways(input),
    ...listLinkRoles(input),
    ...listRoutingServices(input, routers),
    ...listAnycastAddresses(input),
    ...listDnsServices(input),
    ...listHaproxyServices(input),
    ...listOvnBalancers(input),
  ].map((service) => withMinimum(service, overrideOf(service)?.minimum));
  const rows = all.flatMap((service) => {
    const [row, override] = [rowOf(service), overrideOf(service)];
    if (!row || !override) return row ?? [];
    return { ...row, expected: override.expected ?? row.expected, minimum: override.minimum ?? row.minimum };
  });
  return { all, rows, pools, cephDaemons, osds, routers, locate: input.locate };
}

/** The operator knows how many instances a service needs, but cannot lower what a quorum or a pool requires. */
function withMinimum(service: Service, minimum: number | undefined): Service {
  if (minimum === undefined || service.copies) return service;
  return { ...service, minimum: service.of.isMobile ? minimum : Math.max(minimum, service.minimum ?? 1) };
}
