import { defineSource, type Io, type OpenSource, type TargetSettings, type TargetSpec } from '../../engine/source.ts';
import { InventoryPool } from '../../protocols/ipmi/inventory.ts';
import { Admission } from './admission.ts';
import { availability } from './collectors/availability.ts';
import { chassis } from './collectors/chassis.ts';
import { components } from './collectors/components.ts';
import { eventLogs } from './collectors/event-logs.ts';
import { power } from './collectors/power.ts';
import { powerSupplies } from './collectors/power-supplies.ts';
import { sensors } from './collectors/sensors.ts';
import { type BmcConfig, bmcConfig } from './config.ts';
import type { BmcFacts } from './facts.ts';
import { ProbedBmcs } from './fleet.ts';
import type { Bmc } from './hardware/hardware.ts';
import { type BmcTarget, openTarget } from './target.ts';

export const bmc = defineSource<typeof bmcConfig, BmcTarget, BmcFacts>({
  name: 'bmc',
  profile: {
    title: 'BMC',
    healthyTexts: { hardware: 'All hardware is healthy.' },
    unreachableAlert: () => 'BmcSilent',
    dashboards: { supply: 'rackwatch-hardware', fan: 'rackwatch-hardware', component: 'rackwatch-hardware' },
  },
  configSchema: bmcConfig,
  // BMCs answer slowly, and their readings change slowly.
  defaults: { min_age: '30s', timeout: '25s', stale_after: '3m' },
  open,
  async describe({ client, signal }) {
    const { firmware: version } = await client.bmc.identity(signal);
    // Returns the version even if the BMC has no clock or denies access to it.
    const clockOffsetSeconds = await client.bmc.clockOffsetSeconds(signal).catch(() => undefined);
    const advice = client.hasVendorLogin() ? ["the login is the vendor's default: change its password"] : [];
    return { version, clockOffsetSeconds, advice };
  },
  collectors: [availability, sensors, powerSupplies, power, chassis, eventLogs, components],
});

/** Maximum number of BMCs that are read concurrently. A slow BMC loses its slot, see `Admission`. */
const MAX_CONCURRENT_BMCS = 32;

/** Creates one target per BMC. Targets are read in the background, so that an unreachable BMC delays no others. */
function open(config: BmcConfig & TargetSettings, { clock }: Io): OpenSource<BmcTarget> {
  const { defaults, fleet, targets, timeout } = config;
  const shared = { clock, pool: new InventoryPool(), cycleMs: timeout, minAgeMs: config.min_age };
  const admission = new Admission(MAX_CONCURRENT_BMCS);
  const specOf = (name: string, client: BmcTarget): TargetSpec<BmcTarget> => ({
    name,
    client,
    acquireSlot: () => admission.enter(() => countProgress(client.bmc)),
  });
  const clients = targets.map((target) => openTarget(defaults, target, shared));
  const specs = clients.map((client) => ({ ...specOf(client.member, client), background: true }));
  const probes = new ProbedBmcs(fleet, (login, target) => specOf(target.address, openTarget(login, target, shared)));
  return {
    targets: () => specs,
    probe: (address, module) => probes.probe(address, module),
    discover: () => probes.discover(),
    retryLogins() {
      for (const { bmc } of clients) bmc.retryLogin();
      probes.retryLogins();
    },
    close: async () => {
      await Promise.all([...clients.map(({ bmc }) => bmc.close()), probes.close()]);
    },
  };
}

/** Number of requests, not counting retransmissions. It only increases while the BMC responds. */
function countProgress(bmc: Bmc): number {
  const { requests, retries } = bmc.traffic();
  return requests - retries;
}
