import { defaultRoutes, frrFacts } from '../../../sources/frr/facts.ts';
import { findOutdatedRoles } from '../../../sources/frr/outdated-roles.ts';
import { sourcesIn } from '../configured-sources.ts';
import { Progress } from '../progress.ts';
import type { UpdateInput } from './input.ts';
import { type Change, valuesAt } from './settings.ts';

/** Reads the configured routers, and finds the BGP roles whose peers now have a different AS number or name. */
export async function findChangedRoles({ config, lookups, settings }: UpdateInput): Promise<readonly Change[]> {
  const { frr } = sourcesIn(config);
  if (!frr || Object.values(frr.roles).flat().length === 0) return [];
  const pendingRead = lookups.readSources({ frr: { ...frr, prefixes: Object.values(defaultRoutes) } });
  const { facts } = await new Progress().watch('BGP peers', pendingRead);
  const answers = facts?.of(frrFacts).filter(({ up }) => up) ?? [];
  const routers = frr.routers.map(({ name }) => answers.find(({ target }) => target === name)?.facts ?? {});
  const changes: Change[] = [];
  for (const { outdated, replacements, role } of findOutdatedRoles(frr.roles, routers)) {
    const path = ['sources', 'frr', 'roles', role];
    const old = valuesAt(settings, path.join('.')).filter(({ value }) => outdated.map(String).includes(value));
    for (const [index, value] of replacements.entries()) {
      const setting = old[index];
      changes.push(setting ? { setting, to: value } : { path, add: value });
    }
  }
  return changes;
}
