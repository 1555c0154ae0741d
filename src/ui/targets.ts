import type { Config } from '../config/schema.ts';
import type { FactsView } from '../engine/insight.ts';
import { listAt } from '../engine/list-at.ts';
import { type CollectorOutcome, countSeries } from '../engine/snapshot.ts';
import type { TargetView } from '../engine/target.ts';
import { listUnreported } from '../model/unreported.ts';
import { escapeHtml } from './html.ts';

export const renderTargets = (views: readonly TargetView[]): string =>
  `<p class="summary">${summarize(views.length, views.filter((view) => view.lastCycle && !view.isOutdated && !view.up).length)}</p>
<div class="scrollable"><table class="targets"><thead><tr><th>Source</th><th>Target</th><th>State</th><th>Age</th><th>Errors</th>
<th>Duration</th><th>Series</th></tr></thead><tbody>${views.map(renderRow).join('')}</tbody></table></div>`;

/** The age of the oldest data of a target that answers, in minutes, because `/live` resends the page when it changes. */
export function renderAge(views: readonly TargetView[], { read_interval }: Pick<Config, 'read_interval'>): string {
  const ages = views.flatMap(({ ageSeconds, up }) => (up && ageSeconds !== undefined ? [ageSeconds] : []));
  const minutes = Math.max(1, Math.ceil(Math.max(0, ...ages) / 60));
  const sentences = [
    ...(ages.length === 0 ? [] : [`The data is at most ${minutes} min old.`]),
    ...(read_interval === false ? ['Only scrapes update this page, because <code>read_interval</code> is false.'] : []),
  ];
  return sentences.length === 0 ? '' : `<p class="dim">${sentences.join(' ')}</p>`;
}

function summarize(count: number, downCount: number): string {
  if (count === 0) return 'No source is configured.';
  const noun = count === 1 ? 'target' : 'targets';
  if (downCount > 0)
    return `<span class="bad">✗ ${downCount} of ${count} ${noun} ${downCount === 1 ? 'does' : 'do'} not answer.</span>`;
  return `${count} ${noun}, none down.`;
}

function renderRow(view: TargetView): string {
  const { ageSeconds, lastCycle, snapshot, source, target } = view;
  const age = ageSeconds === undefined ? '<span class="dim">no data</span>' : formatSeconds(ageSeconds);
  return `<tr><td>${escapeHtml(source)}</td><td>${escapeHtml(target)}</td><td class="nowrap">${renderState(view)}</td>
<td class="nowrap">${age}</td><td>${renderFailures(lastCycle?.outcomes ?? []) || '<span class="dim">none</span>'}</td>
<td class="nowrap">${lastCycle ? formatSeconds(lastCycle.durationSeconds) : '–'}</td>
<td class="nowrap">${snapshot ? countSeries(snapshot) : '–'}</td></tr>`;
}

function renderState({ isOutdated, lastCycle, up }: TargetView): string {
  if (!lastCycle) return '<span class="dim">not read yet</span>';
  if (isOutdated) return '<span class="dim">not read recently</span>';
  if (!up) return '<span class="bad">✗ down</span>';
  const hasFailure = lastCycle.outcomes.some((outcome) => outcome.failure);
  return hasFailure ? '<span class="bad">△ partly read</span>' : '<span class="good">✓ up</span>';
}

function formatSeconds(seconds: number): string {
  if (seconds < 1) return `${Math.round(seconds * 1000)} ms`;
  return seconds < 120 ? `${seconds.toFixed(1)} s` : `${Math.round(seconds / 60)} min`;
}

/** Groups the failed collectors by error, because they often all fail with the same one. */
export function renderFailures(outcomes: readonly Pick<CollectorOutcome, 'collector' | 'failure'>[]): string {
  const collectorsByReason = new Map<string, string[]>();
  for (const { collector, failure } of outcomes) {
    if (!failure) continue;
    const reason = `${escapeHtml(failure.message)} <code>${failure.code}</code>`;
    listAt(collectorsByReason, reason).push(escapeHtml(collector));
  }
  return [...collectorsByReason].map(([reason, names]) => `<b>${names.join(', ')}</b> ${reason}`).join('<br>');
}

/** Lists values that a target does not report because of its own configuration, and how to enable them. */
export function renderUnreported(facts: FactsView): string {
  const items = listUnreported(facts).map(
    ({ remedy, source, target, what }) =>
      `<li>${escapeHtml(source)}: ${escapeHtml(target)} does not report ${escapeHtml(what)}. To enable: <code>${escapeHtml(remedy)}</code></li>`,
  );
  return items.length === 0 ? '' : `<h3>Values that are not reported</h3><ul class="unreported">${items.join('')}</ul>`;
}
