import type { DemoControls } from '../app.ts';
import { escapeHtml } from './html.ts';

type ScenarioGroup = DemoControls['scenarioGroups'][number];

export const listScenarios = ({ scenarioGroups }: DemoControls) => scenarioGroups.flatMap(({ scenarios }) => scenarios);

export function renderDemo(demo: DemoControls): string {
  const { scenarioGroups, latestRun } = demo;
  const current = latestRun?.scenario.name;
  return `<section><h2>Scenarios</h2>
${scenarioGroups.map((group, index) => renderGroup(group, current, index === 0)).join('')}
<div class="buttons"><form method="post" action="/demo/reset"><button>Reset</button></form></div></section>`;
}

/** Expands the group of the current scenario, or the first group if no scenario has been started. */
function renderGroup({ scenarios, title }: ScenarioGroup, current: string | undefined, isFirst: boolean): string {
  const isOpen = current === undefined ? isFirst : scenarios.some(({ name }) => name === current);
  const buttons = scenarios.map(({ help, name }) => {
    const ariaCurrent = name === current ? ' aria-current="true"' : '';
    return `<form method="post" action="/demo/play/${name}"><button${ariaCurrent} title="${escapeHtml(help)}">${name}</button></form>`;
  });
  return `<details${isOpen ? ' open' : ''}><summary>${title} <span class="dim">${scenarios.length}</span></summary>
<div class="buttons">${buttons.join('')}</div></details>`;
}

/** The events of the current scenario; empty if no scenario has been started. */
export function renderScenarioLog(demo: DemoControls): string {
  if (!demo.latestRun) return '';
  const { log, scenario } = demo.latestRun;
  const help = listScenarios(demo).find(({ name }) => name === scenario.name)?.help ?? '';
  const lines = log.map(
    ({ at, text }) => `<li><time>${new Date(at).toISOString().slice(11, 19)}</time> ${escapeHtml(text)}</li>`,
  );
  return `<section><h2>Scenario</h2><p>${escapeHtml(help)}</p>
<ol class="log">${lines.join('') || '<li class="dim">starting</li>'}</ol></section>`;
}
