import { unique } from '../../engine/lists.ts';
import { shellWord } from '../../engine/shell-word.ts';
import type { FrrConfig } from '../../sources/frr/config.ts';
import { defaultRoutes, frrFacts } from '../../sources/frr/facts.ts';
import { proposeRoles } from '../../sources/frr/propose-roles.ts';
import { isInstanceName, withProject } from '../../sources/probes/config.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import type { KeySetup } from './keys/index.ts';
import { Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import { type Discovery, lxdKeys, type NewRouters } from './render.ts';
import { parseSource, trySource } from './try-source.ts';

type Routers = Discovery['lxd']['routers'];

/** The values of `--router`. */
export function parseRouters(texts: readonly string[]): Routers {
  const invalid = texts.find((text) => !isInstanceName(text));
  if (invalid !== undefined) throw new Error(`--router ${invalid}: write NAME or PROJECT/NAME`);
  return unique(texts.map(withProject)).map((text) => {
    const [project = '', name = ''] = text.split('/');
    return { project, name };
  });
}

/** The options that add these routers without a question. */
export const routerOptions = (routers: NewRouters['routers']): string =>
  routers.map(({ lxd }) => `--router ${shellWord(`${lxd.project}/${lxd.instance}`)}`).join(' ');

/** Entries for the containers with FRR that the source lacks. It may read one by SSH or a socket, under its name. */
export function listNewRouters(routers: Routers, old: FrrConfig | undefined): NewRouters['routers'] {
  const known = old?.routers ?? [];
  const isKnown = ({ name, project }: Routers[number]) =>
    known.some((one) => (one.lxd ? one.lxd.project === project && one.lxd.instance === name : one.name === name));
  const missing = routers.filter((router) => !isKnown(router));
  const isUnique = (name: string) => [...known, ...missing].filter((other) => other.name === name).length === 1;
  return missing.map(({ name, project }) => ({
    name: isUnique(name) ? name : `${project}-${name}`,
    lxd: { project, instance: name },
  }));
}

/** Runs vtysh in the containers, so the user names them or is asked first. @returns the routers that have answered */
export async function offerRouters(
  discovery: Discovery,
  prompt: Prompt,
  keys: Pick<KeySetup, 'forPrograms'>,
  given: Routers | undefined,
  old?: FrrConfig,
): Promise<NewRouters | undefined> {
  const candidates = listNewRouters(given ?? discovery.lxd.routers, old);
  if (candidates.length === 0) return undefined;
  const names = printable(candidates.map(({ name }) => name).join(', '));
  const question = `Run vtysh in ${names} (show commands only), to monitor their BGP sessions from now on?`;
  if (!given && !(await prompt.offer(question, printable(routerOptions(candidates))))) return undefined;
  const prefixes = Object.values(defaultRoutes);
  const settings = parseSource<FrrConfig>('frr', { lxd: lxdKeys(discovery), routers: candidates, prefixes });
  const needsAccess = !old?.lxd?.endpoints;
  const instances = candidates.map(({ lxd }) => `${lxd.project}/${lxd.instance}`);
  const lxd = await keys.forPrograms(discovery, instances, needsAccess ? settings.lxd : old.lxd);
  const trial = trySource('frr', { ...settings, lxd });
  const { facts, failureOf } = await new Progress().watch('BGP peers', trial);
  const answers = facts?.of(frrFacts).filter((router) => router.up && router.facts.version) ?? [];
  const routers = candidates.filter(({ name }) => answers.some(({ target }) => target === name));
  for (const { name } of candidates.filter((candidate) => !routers.includes(candidate)))
    print(
      printable(
        `  ${name} was not added: ${failureOf(name)?.message ?? 'its vtysh has not reported a version of FRR'}`,
      ),
    );
  if (routers.length === 0) return undefined;
  return { routers, needsAccess, roles: proposeRoles(answers.map((router) => router.facts)) };
}
