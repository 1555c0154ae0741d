import type { PathFaults, Step } from '../../model/network/paths/path.ts';
import { contains, parsePrefix } from '../../model/routing/prefix.ts';
import { type Thing, thingOf } from '../../model/things.ts';
import type { DatedFinding, Finding } from './finding.ts';

type Judged = Finding & Pick<DatedFinding, 'isMaintenance'>;

const worstOf = (findings: readonly Finding[]): Finding | undefined =>
  findings.find(({ state }) => state === 'broken') ?? findings.find(({ state }) => state === 'degraded');

const covers = ({ cutsOnly }: Finding, scope: string): boolean =>
  cutsOnly?.some((own) => own === scope || contains(parsePrefix(own), parsePrefix(scope))) ?? true;

/**
 * Gives the model of paths the findings that it asks for. An accepted fault still cuts a path.
 * @param findingsAbout returns the findings about a thing and its parts
 */
export function faultsForPaths(
  findings: readonly Judged[],
  findingsAbout: (thing: Thing) => readonly Judged[],
): PathFaults {
  const outages = findings.filter(({ state }) => state === 'broken');
  const byStep = Map.groupBy(outages, ({ cuts }) => cuts);
  // The address families of a port are its parts. Those of a network are other members.
  const ownFindings = (thing: Thing) =>
    findingsAbout(thing).filter((finding) => thing.kind === 'nic' || finding.thing === thing.id);
  return {
    about: (kind, ...keys) => worstOf(ownFindings(thingOf(kind, ...keys))),
    routes: findings.map(({ subject }) => subject).filter(({ kind }) => kind === 'prefix' || kind === 'route'),
    cutting: (step, scope = '') => byStep.get(step)?.find((finding) => covers(finding, scope)),
    ofStep({ kind, things = [] }) {
      const own = things.flatMap(ownFindings);
      if (kind === 'server') return worstOf(own.filter(({ isOutOfService }) => isOutOfService));
      // The sources see at different times that a gateway has left a server that reboots.
      return worstOf(own.filter(({ isMaintenance, planned }) => !planned && !isMaintenance));
    },
  };
}

/** The findings that cut these steps. The model returns those that `faultsForPaths` has given it. */
export const faultsOfCuts = <F extends Finding>(steps: readonly Step[]): readonly F[] =>
  steps.filter(({ state }) => state === 'down').map(({ fault }) => fault as F);
