import type { Service } from '../../config/services.ts';
import { oncePerView } from '../once-per-view.ts';
import { programThing } from '../things-of-facts.ts';

/** The programs that rackwatch reads, by the name of their source. */
export const programNames = { haproxy: 'HAProxy', nginx: 'nginx', unbound: 'unbound', nsd: 'NSD' } as const;

/** nginx has no facts. Its target is named `PROJECT/NAME/MEMBER`, without the parts that are not configured. */
function serviceOfTarget(target: string): Service {
  const [first = '', name, member = ''] = target.split('/');
  return name === undefined ? { project: '', name: first, member } : { project: first, name, member };
}

export const listPrograms = oncePerView((facts) =>
  (Object.keys(programNames) as (keyof typeof programNames)[]).flatMap((source) => {
    const known = new Map(
      facts.of<{ service: Service; answers: boolean }>({ source }).map((read) => [read.target, read.facts]),
    );
    return facts.reachability({ source }).flatMap(({ target, up }) => {
      const service = source === 'nginx' ? serviceOfTarget(target) : known.get(target)?.service;
      const answers = up && known.get(target)?.answers !== false;
      return service ? [{ source, target, service, answers, thing: programThing(programNames[source], service) }] : [];
    });
  }),
);
