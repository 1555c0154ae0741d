import type { DemoControls } from '../../engine/demo-controls.ts';
import { useVisit } from '../context.ts';
import { relativeTo } from '../urls.ts';
import { Time } from './basics.tsx';

export const listScenarios = ({ scenarioGroups }: DemoControls) => scenarioGroups.flatMap(({ scenarios }) => scenarios);

/** The menu is not updated in place, because it is larger than most pages. */
function ScenarioMenu({ demo }: { readonly demo: DemoControls }) {
  const visit = useVisit();
  const actionOf = (name: string) => relativeTo(visit, `demo/play/${name}`);
  const count = listScenarios(demo).length;
  return (
    <details class="menu">
      <summary class="button">Simulate a fault</summary>
      <form class="popup scenarios" method="post" action={relativeTo(visit, 'demo/reset')} data-in-place>
        <div class="main-scenarios">
          {demo.mainScenarios.map(({ help, name }) => (
            <button type="submit" formaction={actionOf(name)}>
              <b>{name}</b> {help}
            </button>
          ))}
        </div>
        {count > demo.mainScenarios.length && (
          <details>
            <summary>All {count} scenarios</summary>
            <div class="all-scenarios">
              {demo.scenarioGroups.map(({ scenarios, title }) => (
                <fieldset>
                  <legend>{title}</legend>
                  {scenarios.map(({ help, name }) => (
                    <button type="submit" formaction={actionOf(name)} title={help}>
                      {name}
                    </button>
                  ))}
                </fieldset>
              ))}
            </div>
          </details>
        )}
      </form>
    </details>
  );
}

export function DemoBanner({ demo }: { readonly demo: DemoControls }) {
  const visit = useVisit();
  const { latestRun } = demo;
  const step = latestRun?.log.at(-1);
  return (
    <aside class="demo" aria-label="Demo">
      <p id="scenario" role="note" data-live>
        <b>Demo:</b> everything shown here is simulated.
        {latestRun && (
          <span class="step">
            {' '}
            <b>{latestRun.scenario.name}:</b> {step ? step.text : 'starting'}
            {step && [' (', <Time atMs={step.at} />, ')']}
          </span>
        )}
      </p>
      <ScenarioMenu demo={demo} />
      <form method="post" action={relativeTo(visit, 'demo/reset')} data-in-place>
        <button type="submit" class="button">
          Reset
        </button>
      </form>
    </aside>
  );
}
