import type { FactsView } from '../engine/insight.ts';
import { listAt } from '../engine/list-at.ts';
import { type CollectorOutcome, countSeries } from '../engine/snapshot.ts';
import type { TargetView } from '../engine/target.ts';
import { listUnreported } from '../insights/unreported.ts';
import { escapeHtml } from './html.ts';

export const renderTargets = (views: readonly TargetView[]): string =>
  `<p class="summary">${summarize(views.length, views.filter((view) => view.newest && !view.up).length)}</p>
<div class="scrollable"><table class="targets"><thead><tr><th>Source</th><th>Target</th><th>State</th><th>Age</th><th>Errors</th>
<th>Duration</th><th>Series</th></tr></thead><tbody>${views.map(renderRow).join('')}</tbody></table></div>`;

function summarize(count: number, down: number): string {
  if (count === 0) return 'No source is configured.';
  const noun = count === 1 ? 'target' : 'targets';
  if (down > 0)
    return `<span class="bad">✗ ${down} of ${count} ${noun} ${down === 1 ? 'does' : 'do'} not answer.</span>`;
  return `${count} ${noun}, none down.`;
}

function renderRow(view: TargetView): string {
  const { ageSeconds, newest, snapshot, source, target, up } = view;
  const age = ageSeconds === undefined ? '<span class="dim">no data</span>' : formatSeconds(ageSeconds);
  return `<tr><td>${escapeHtml(source)}</td><td>${escapeHtml(target)}</td><td class="nowrap">${renderState(newest, up)}</td>
<td class="nowrap">${age}</td><td>${renderFailures(newest?.outcomes ?? []) || '<span class="dim">none</span>'}</td>
<td class="nowrap">${newest ? formatSeconds(newest.durationSeconds) : '–'}</td>
<td class="nowrap">${snapshot ? countSeries(snapshot) : '–'}</td></tr>`;
}

function renderState(newest: TargetView['newest'], up: boolean): string {
  if (!newest) return '<span class="dim">not read yet</span>';
  if (!up) return '<span class="bad">✗ down</span>';
  const hasFailure = newest.outcomes.some((outcome) => outcome.failure);
  return hasFailure ? '<span class="bad">△ partly read</span>' : '<span class="good">✓ up</span>';
}

function formatSeconds(seconds: number): string {
  if (seconds < 1) return `${Math.round(seconds * 1000)} ms`;
  return seconds < 120 ? `${seconds.toFixed(1)} s` : `${Math.round(seconds / 60)} min`;
}

/** Lists failed collectors by reason, which is often the same for all. */
export function renderFailures(outcomes: readonly Pick<CollectorOutcome, 'collector' | 'failure'>[]): string {
  const collectors = new Map<string, string[]>();
  for (const { collector, failure } of outcomes) {
    if (!failure) continue;
    const reason = `${escapeHtml(failure.message)} <code>${failure.code}</code>`;
    listAt(collectors, reason).push(escapeHtml(collector));
  }
  return [...collectors].map(([reason, names]) => `<b>${names.join(', ')}</b> ${reason}`).join('<br>');
}

/** Lists values that a target would expose with other settings. */
export function renderUnreported(facts: FactsView): string {
  const items = listUnreported(facts).map(
    ({ remedy, source, target, what }) =>
      `<li>${escapeHtml(source)}: ${escapeHtml(target)} does not report ${escapeHtml(what)}. To enable: <code>${escapeHtml(remedy)}</code></li>`,
  );
  return items.length === 0 ? '' : `<h3>Values that are not reported</h3><ul class="unreported">${items.join('')}</ul>`;
}
