import { cutOf, type Path, type Step, type StepKind, type StepState } from '../../model/network/paths/path.ts';
import { thingOf } from '../../model/things.ts';
import { inWordsOf } from '../../report/words.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { usePage } from '../context.ts';
import { urlOf } from '../urls.ts';
import { Card, Link, Mark, State } from './basics.tsx';

const kinds: Readonly<Record<StepKind, readonly [title: string, page: (keys: readonly string[]) => string]>> = {
  address: ['address', () => ''],
  instance: ['instance', (keys) => urlOf('instances', ...keys)],
  backend: ['backend', () => 'services#backends'],
  server: ['server', (keys) => urlOf('servers', ...keys)],
  port: ['port', () => ''],
  network: ['network', (keys) => urlOf('networks', ...keys)],
  tunnel: ['tunnel', () => 'network'],
  gateway: ['gateway', ([member]) => (member ? urlOf('servers', member) : 'network')],
  uplink: ['uplink', ([member]) => (member ? `${urlOf('servers', member)}#links` : '')],
  switch: ['switch', ([name = '']) => urlOf('switches', name)],
  routers: ['routers', () => 'network#routers'],
  route: ['return route', () => 'network#routers'],
  addressRoute: ['route', () => 'network#routers'],
  sessions: ['sessions', () => 'network#routers'],
  providers: ['providers', () => 'network#routers'],
  pool: ['pool', (keys) => urlOf('pools', ...keys)],
  monitors: ['monitors', () => 'storage#daemons'],
  cephPool: ['Ceph pool', ([name]) => (name ? urlOf('ceph-pools', name) : '')],
  osds: ['OSDs', () => 'storage#osds'],
};

const stepLooks: Readonly<Record<StepState, Look>> = {
  up: 'ok',
  degraded: 'degraded',
  down: 'broken',
  idle: 'off',
  unknown: 'unknown',
};

function StepBox({
  isBeyondCut,
  isCut,
  step,
}: {
  readonly step: Step;
  readonly isCut: boolean;
  readonly isBeyondCut: boolean;
}) {
  const page = usePage();
  const [title, pageOf] = kinds[step.kind];
  const url = pageOf(step.keys ?? []);
  const isPlanned =
    (step.kind === 'server' || step.kind === 'instance') &&
    page.states.of(thingOf(step.kind, ...(step.keys ?? []))) === 'maintenance';
  const look = isPlanned ? 'maintenance' : stepLooks[step.state];
  const content = (
    <>
      <small>{title}</small>
      <b>
        <Mark look={look} />
        {inWordsOf(page, step.name)}
      </b>
      <small>{step.status}</small>
    </>
  );
  return (
    <li class={`${look}${isCut ? ' cut' : ''}${isBeyondCut ? ' beyond' : ''}`} title={step.fault?.text}>
      {url === '' ? <span>{content}</span> : <Link to={url}>{content}</Link>}
    </li>
  );
}

function summarize(path: Path) {
  const cut = cutOf(path);
  const weak = path.steps.find(({ state }) => state === 'degraded');
  const unknown = path.steps.find(({ state }) => state === 'unknown');
  const describe = ({ fault, kind, name, status }: Step) =>
    `the ${kinds[kind][0]}: ${fault?.text ?? `${name}, ${status}`}`;
  if (cut) return <State look="broken">Cut at {describe(cut)}</State>;
  if (path.steps.some(({ state }) => state === 'idle')) return <State look="off">Not in use</State>;
  if (weak) return <State look="degraded">Degraded at {describe(weak)}</State>;
  if (unknown) return <State look="unknown">Not verified at the {kinds[unknown.kind][0]}</State>;
  const { kind = 'server' } = path.steps.at(-1) ?? {};
  const isComplete = kind === 'providers' || kind === 'osds' || kind === 'pool';
  return (
    <State look="ok">Path is intact{!isComplete && ` up to the ${kinds[kind][0]}, the last monitored step`}</State>
  );
}

export function Steps({ steps }: Pick<Path, 'steps'>) {
  const cutIndex = steps.findIndex(({ state }) => state === 'down');
  return (
    <ol class="path">
      {steps.map((step, index) => (
        <StepBox step={step} isCut={index === cutIndex} isBeyondCut={cutIndex >= 0 && index > cutIndex} />
      ))}
    </ol>
  );
}

/** A card for each path, link by link, with the place at which it is cut. */
export const Paths = ({ paths, title }: { readonly title: string; readonly paths: readonly Path[] }) => (
  <>
    {paths.map((path) => (
      <Card title={paths.length > 1 ? `${title}: ${path.name}` : title} aside={summarize(path)}>
        <Steps steps={path.steps} />
      </Card>
    ))}
  </>
);
