import type { DatedFinding } from '../../checks/framework/finding.ts';
import { findingKey } from '../../checks/framework/finding.ts';
import { probeTitle } from '../../checks/probes/titles.ts';
import { stepsToAddress, stepsToInstance } from '../../model/network/paths/from-client.ts';
import type { Step, StepState } from '../../model/network/paths/path.ts';
import { withFaults } from '../../model/network/paths/path.ts';
import type { PlacedProbe } from '../../model/probes/probes.ts';
import { reasonOf } from '../../model/probes/probes.ts';
import { thingOf } from '../../model/things.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { inWordsOf } from '../../report/words.ts';
import { caveatOf, type Phase, phases } from '../../sources/probes/facts.ts';
import { formatValue } from '../../usage/format.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { rankOfLook } from '../../verdict/incidents/states/looks.ts';
import type { Page } from '../context.ts';
import { usePage } from '../context.ts';
import { instanceStatus } from '../tables/instances.tsx';
import type { ProbeRow } from '../tables/probes.tsx';
import { urlOfThing } from '../urls.ts';
import { Accept } from './accept.tsx';
import { Link, Since, State } from './basics.tsx';
import { RunbookLink } from './findings.tsx';
import { Steps } from './path.tsx';

const phaseTitles: Readonly<Record<Phase, string>> = {
  resolve: 'DNS lookup',
  connect: 'connection',
  tls: 'TLS',
  processing: 'response',
  transfer: 'body',
};

function showPhases({ failure, seconds }: PlacedProbe, look: Look) {
  const titles: Readonly<Record<string, string>> = phaseTitles;
  return [
    ...phases.map((phase) => {
      const value = seconds[phase];
      return value !== undefined && <State look="ok">{`${titles[phase]} ${formatValue('seconds', value)}`}</State>;
    }),
    failure && <State look={look}>{titles[failure.step] ?? failure.step}</State>,
  ];
}

const stepStates: Partial<Record<Look, StepState>> = {
  broken: 'down',
  degraded: 'degraded',
  maintenance: 'down',
  unknown: 'unknown',
  accepted: 'unknown',
  off: 'idle',
};

/** Of several instances, it shows the way to the one in the worst state. */
function listSteps(page: Page, probe: PlacedProbe, causes: readonly DatedFinding[]): readonly Step[] {
  const { facts, states } = page;
  const { address = '', backends, instances, publication } = probe;
  const rankOfInstance = (one: PlacedProbe['instances'][number]) => rankOfLook(states.of(instanceThing(one)));
  const [instance] = instances.toSorted((a, b) => rankOfInstance(a) - rankOfInstance(b));
  const fault = causes.find(({ subject }) => ['listener', 'balanced'].includes(subject.kind));
  const first = withFaults(
    { kind: 'address', name: address, state: 'up', status: publication?.kind ?? 'instance address' },
    fault,
  );
  const toAddress = [...stepsToAddress(facts, probe, states.pathFaults), first];
  if (!instance) return publication ? toAddress : [];
  const { look, word } = instanceStatus(page, instance);
  const [own, behind] = [
    instanceThing(instance),
    backends.map((backend) => ({ ...backend, thing: thingOf('backend', backend.name) })),
  ];
  return [
    ...toAddress,
    ...stepsToInstance(facts, probe, instance, states.pathFaults),
    {
      kind: 'instance',
      name: instance.name,
      keys: own.keys,
      state: stepStates[look] ?? 'up',
      status: instances.length > 1 ? `${word}, one of ${instances.length}` : word,
    },
    ...behind
      .filter(({ thing }) => behind.length === 1 || causes.some((cause) => cause.thing === thing.id))
      .map(
        ({ name, servers, thing }): Step => ({
          kind: 'backend',
          name,
          state: stepStates[states.of(thing)] ?? 'up',
          status: `${servers.filter(({ isUp }) => isUp).length} of ${servers.length} in use`,
        }),
      ),
  ];
}

/** The state of a probe with its cause, its phases, and its path through the cluster. */
export function ProbeCard({ row: { probe, status } }: { readonly row: ProbeRow }) {
  const page = usePage();
  if (!probe) return null;
  const [finding] = page.states.findingsOf(probe.thing);
  const root = page.findings.find(({ key }) => finding?.cause && key === findingKey(finding.cause));
  const steps = listSteps(
    page,
    probe,
    page.findings.filter(({ thing }) => finding?.possibleCauses?.includes(thing)),
  );
  return (
    <article class={`card incident ${status.look}`}>
      <div class="summary">
        <div class="text">
          <h2>
            {inWordsOf(page, probeTitle(probe))}{' '}
            {probe.failure ? reasonOf(probe) : finding ? 'keeps losing requests' : (caveatOf(probe) ?? 'answers')}
            {root && [', because ', <Link to={urlOfThing(page.facts, root)}>{root.text}</Link>]}
          </h2>
          <p>
            <State look={status.look}>{finding?.isUnconfirmed ? 'Not confirmed yet' : undefined}</State>{' '}
            {finding && <Since atMs={finding.sinceMs} />}
            {finding?.hint && ` · ${finding.hint}.`}
          </p>
        </div>
        {finding && (
          <div class="actions">
            <RunbookLink of={root ?? finding} />
            <Accept findings={[finding]} />
          </div>
        )}
      </div>
      <div class="more">
        <div class="title">
          <b>
            {steps.length > 0
              ? 'Path from the client'
              : probe.address
                ? `${probe.address} does not lead to a known instance`
                : 'No address'}
          </b>
          <div class="aside">{showPhases(probe, status.look)}</div>
        </div>
        {steps.length > 0 && <Steps steps={steps} />}
      </div>
    </article>
  );
}
