import { type DatedFinding, enumerate, type FindingState, findingKey, plural } from '../checks/finding.ts';
import { countByKind } from '../checks/things.ts';
import { formatDay } from '../verdict/acceptances/acceptance.ts';
import { acceptCommand, suggestedDay } from '../verdict/acceptances/command.ts';
import { explainedBy, stateNames } from '../verdict/describe.ts';
import { HISTORY_MS, type HistoryScope, type Span, type VerdictHistory } from '../verdict/history.ts';
import { causesFirst, type Verdict } from '../verdict/verdict.ts';
import { escapeHtml } from './html.ts';
import { marks, round } from './svg.ts';

interface Histories {
  /** The last 24 hours according to Prometheus, if it is configured and answers. */
  readonly prometheus: ReadonlyMap<HistoryScope, readonly Span[]> | undefined;
  /** The last 24 hours according to this process. */
  readonly local: VerdictHistory;
  readonly nowMs: number;
}

/** Renders the state of the cluster, and a table with the state and history of each part. */
export function renderVerdict(verdict: Verdict, { local, nowMs, prometheus }: Histories): string {
  const rows = verdict.parts.map(({ part, sentence, state }) => {
    const bar = drawBar(prometheus?.get(part) ?? local.of(part), nowMs);
    return `<tr><th scope="row">${part}</th><td class="state ${state}">${mark(state)}${stateNames[state]}</td><td>${bar}</td><td>${escapeHtml(sentence)}</td></tr>`;
  });
  const names = verdict.unwatched.join(', ');
  const unwatchedNote = names && `<p class="dim">Not monitored (no source configured): ${names}.</p>`;
  return `<h2 class="verdict ${verdict.state}">${mark(verdict.state)}${escapeHtml(verdict.sentence)} <small>${formatSince(verdict.sinceMs, nowMs)}</small></h2>
<div class="scrollable"><table class="parts"><thead><tr><th scope="col">Part</th><th scope="col">State</th><th scope="col">Last 24 hours <small class="dim">${prometheus ? 'from Prometheus' : `rackwatch was started ${ago(local.of('cluster')[0]?.fromMs ?? nowMs, nowMs)}`}</small></th><th scope="col">Details</th></tr></thead><tbody>${rows.join('')}</tbody></table></div>${unwatchedNote}`;
}

const BAR_WIDTH = 240;

/** Draws the states of a part in the last 24 hours, oldest on the left. The time before the first span stays blank. */
function drawBar(spans: readonly Span[], nowMs: number): string {
  const from = nowMs - HISTORY_MS;
  const xOf = (at: number) => (Math.max(0, at - from) / HISTORY_MS) * BAR_WIDTH;
  const rects = spans.map(({ fromMs, state }, i) => {
    const x = xOf(fromMs);
    const width = Math.max(1, xOf(spans[i + 1]?.fromMs ?? nowMs) - x);
    return `<rect class="${state}" x="${round(x)}" width="${round(width)}" height="10"/>`;
  });
  return `<svg class="history-bar" viewBox="0 0 ${BAR_WIDTH} 10" role="img" aria-label="${describeHistory(spans, nowMs)}" preserveAspectRatio="none">${rects.join('')}</svg>`;
}

function describeHistory(spans: readonly Span[], nowMs: number): string {
  const [first] = spans;
  if (!first) return 'no data for the last 24 hours';
  const hours = Math.min(24, (nowMs - first.fromMs) / 3_600_000);
  const notOk = spans.filter(({ state }) => state !== 'ok').map(({ state }) => stateNames[state].toLowerCase());
  const summary =
    notOk.length === 0 ? 'ok throughout' : `${plural(notOk.length, 'time')} not ok: ${[...new Set(notOk)].join(', ')}`;
  return `last ${hours < 1 ? 'hour' : `${Math.round(hours)} hours`}: ${summary}`;
}

const mark = (state: Verdict['state'] | FindingState): string => (marks[state] === '' ? '✓ ' : `${marks[state]} `);

/** Causes beyond this number go into a collapsed section. */
const MAX_SHOWN_CAUSES = 8;

/** What the command that accepts a finding needs. */
export interface AcceptSettings {
  readonly configFile?: string | undefined;
  readonly stateFile?: string | undefined;
}

/** All findings, causes first. The findings that a cause explains are collapsed below it. */
export function renderFindings(verdict: Verdict, nowMs: number, settings: AcceptSettings = {}): string {
  const all = verdict.parts.flatMap(({ findings }) => findings).toSorted(causesFirst);
  if (all.length === 0) return '<p><span class="ok">✓</span> No finding.</p>';
  const causes = listCauses(all);
  const renderItem = (finding: DatedFinding) =>
    renderFinding(finding, all, nowMs, renderAccept(finding, nowMs, settings));
  const renderList = (findings: readonly DatedFinding[]) =>
    `<ul class="findings">${findings.map(renderItem).join('')}</ul>`;
  const collapsed = causes.slice(MAX_SHOWN_CAUSES);
  const collapsedHtml = `<details><summary>${plural(collapsed.length, 'more finding')}</summary>${renderList(collapsed)}</details>`;
  return `${renderList(causes.slice(0, MAX_SHOWN_CAUSES))}${collapsed.length === 0 ? '' : collapsedHtml}`;
}

/** An effect that its accepted cause does not cover counts as a cause, so that it is not hidden below a green line. */
function listCauses(all: readonly DatedFinding[]): readonly DatedFinding[] {
  const accepted = new Set(all.flatMap(({ acceptedUntilMs, key }) => (acceptedUntilMs === undefined ? [] : key)));
  return all
    .filter(({ cause, key }) => cause === undefined || (accepted.has(findingKey(cause)) && !accepted.has(key)))
    .map(({ cause: _, ...finding }) => finding)
    .toSorted(causesFirst);
}

function renderAccept(finding: DatedFinding, nowMs: number, { configFile, stateFile }: AcceptSettings): string {
  if (finding.acceptedUntilMs !== undefined || finding.isPending || finding.isUnconfirmed) return '';
  const command = escapeHtml(acceptCommand(configFile, finding, suggestedDay(nowMs)));
  const hint =
    stateFile === undefined ? 'Set <code>expectations.state_file</code> in the configuration, then run ' : '';
  return `<details class="accept kiosk-hidden"><summary>Accept</summary>${hint}<code>${command}</code></details>`;
}

function renderFinding(finding: DatedFinding, all: readonly DatedFinding[], nowMs: number, acceptHtml: string): string {
  const { acceptedUntilMs, details = [], part, sinceMs, text } = finding;
  const acceptedLabel = acceptedUntilMs && `Accepted until ${formatDay(acceptedUntilMs)}`;
  const state = acceptedLabel ? 'ok' : finding.state;
  const explained = explainedBy(finding, all);
  const items = explained.map(
    (effect) => `<li class="${effect.state}">${mark(effect.state)}${escapeHtml(effect.text)}</li>`,
  );
  const kinds = enumerate(countByKind(explained.map(({ thing }) => thing)));
  const effectsHtml =
    explained.length === 0
      ? ''
      : `<details><summary>This explains ${plural(explained.length, 'finding')}: ${kinds}.</summary><ul>${items.join('')}</ul></details>`;
  const detailsHtml = details.map(renderDetail).join('');
  return `<li class="${state}">${mark(state)}<b>${acceptedLabel ?? stateNames[state]}</b> ${escapeHtml(text)} <span class="dim">${part}, ${formatSince(sinceMs, nowMs)}</span>${acceptHtml}${detailsHtml}${effectsHtml}</li>`;
}

/** Details longer than this, such as a list of fifty instances, are collapsed. */
const MAX_DETAIL_LENGTH = 200;

const renderDetail = (line: string): string =>
  line.length <= MAX_DETAIL_LENGTH
    ? `<br><span class="dim">${escapeHtml(line)}</span>`
    : `<details class="dim"><summary>${escapeHtml(line.slice(0, MAX_DETAIL_LENGTH / 2).replace(/ [^ ]*$/, ''))} …</summary>${escapeHtml(line)}</details>`;

export const formatSince = (atMs: number, nowMs: number): string => `for ${formatElapsed(atMs, nowMs)}`;

const ago = (atMs: number, nowMs: number): string => `${formatElapsed(atMs, nowMs)} ago`;

/** Omits seconds, because `/live` resends the page whenever its text changes. */
function formatElapsed(fromMs: number, nowMs: number): string {
  const minutes = Math.floor(Math.max(0, nowMs - fromMs) / 60_000);
  if (minutes < 1) return 'less than a minute';
  if (minutes < 120) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? `${hours} h` : `${Math.floor(hours / 24)} days`;
}
