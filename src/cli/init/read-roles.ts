import { App } from '../../app.ts';
import { parseConfig } from '../../config/problems.ts';
import { configSchema } from '../../config/schema.ts';
import { defaultRoutes, frrFacts } from '../../sources/frr/facts.ts';
import { type ProposedRoles, proposeRoles } from '../../sources/frr/propose-roles.ts';
import { sources } from '../../sources/index.ts';
import { createLogger } from '../../telemetry/logger.ts';

const SOURCE_TIMEOUT = '30s';
const SCRAPE_TIMEOUT_MS = 30_000;

/** Proposed roles of the BGP peers, or the reason why there are none. */
export type FoundRoles = { readonly proposed: ProposedRoles } | { readonly reason: string };

/** Reads the routers once with the source `frr`, which runs vtysh in them. */
export async function readRoles(frrSettings: object): Promise<FoundRoles> {
  const settings = { ...frrSettings, prefixes: Object.values(defaultRoutes), timeout: SOURCE_TIMEOUT };
  const config = parseConfig(configSchema(sources, []), JSON.stringify({ sources: { frr: settings } }), 'frr');
  const app = new App({ config, sources, insights: [], log: createLogger('silent') });
  try {
    await app.scrape(app.deadline(SCRAPE_TIMEOUT_MS));
    const outcomes = app.views().flatMap(({ lastCycle }) => lastCycle?.outcomes ?? []);
    const [failure] = outcomes.flatMap((outcome) => outcome.failure ?? []);
    const routers = app
      .facts()
      .of(frrFacts)
      .filter(({ up }) => up);
    const facts = routers.map((router) => router.facts);
    if (facts.every(({ peers = [] }) => peers.length === 0))
      return { reason: failure?.message ?? 'no router has a BGP peer' };
    return { proposed: proposeRoles(facts) };
  } finally {
    await app.close();
  }
}
