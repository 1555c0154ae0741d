import type { FrrConfig } from '../../sources/frr/config.ts';
import { defaultRoutes, frrFacts } from '../../sources/frr/facts.ts';
import { proposeRoles } from '../../sources/frr/propose-roles.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import { Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import { type Discovery, lxdKeys, type NewRouters } from './render.ts';
import { parseSource, trySource } from './try-source.ts';

/** Entries for the containers with FRR that the source lacks. It may read one by SSH or a socket, under its name. */
export function listNewRouters({ lxd: { routers } }: Discovery, old: FrrConfig | undefined): NewRouters['routers'] {
  const known = old?.routers ?? [];
  const isKnown = ({ name, project }: (typeof routers)[number]) =>
    known.some((one) => (one.lxd ? one.lxd.project === project && one.lxd.instance === name : one.name === name));
  const missing = routers.filter((router) => !isKnown(router));
  const isUnique = (name: string) => [...known, ...missing].filter((other) => other.name === name).length === 1;
  return missing.map(({ name, project }) => ({
    name: isUnique(name) ? name : `${project}-${name}`,
    lxd: { project, instance: name },
  }));
}

/** Runs vtysh in the containers, so the user is asked first. @returns the routers that have answered */
export async function offerRouters(
  discovery: Discovery,
  prompt: Prompt,
  old?: FrrConfig,
): Promise<NewRouters | undefined> {
  const candidates = listNewRouters(discovery, old);
  if (candidates.length === 0) return undefined;
  const names = printable(candidates.map(({ name }) => name).join(', '));
  const question = `Run vtysh in ${names} (show commands only), to monitor their BGP sessions from now on?`;
  if (!(await prompt.offer(question, 'Yes (--yes).'))) return undefined;
  const keys = { lxd: lxdKeys(discovery), routers: candidates, prefixes: Object.values(defaultRoutes) };
  const settings = parseSource<FrrConfig>('frr', keys);
  const needsAccess = !old?.lxd?.endpoints;
  const trial = trySource('frr', needsAccess ? settings : { ...settings, lxd: old.lxd });
  const { facts, failureOf } = await new Progress().watch('BGP peers', trial);
  for (const { name } of candidates) {
    const failure = failureOf(name);
    if (failure) print(printable(`  ${name} was not added: ${failure.message}`));
  }
  const routers = candidates.filter(({ name }) => !failureOf(name));
  if (!facts || routers.length === 0) return undefined;
  const answers = facts.of(frrFacts).filter(({ up }) => up);
  return { routers, needsAccess, roles: proposeRoles(answers.map((router) => router.facts)) };
}
