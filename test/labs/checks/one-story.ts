import { expect } from 'vitest';
import type { App } from '../../../src/app.ts';
import { renderStatus } from '../../../src/cli/status-text.ts';
import { instances } from '../../../src/demo/rack.ts';
import { toVerdictResponse } from '../../../src/http/responses/verdict.ts';
import { reportOf } from '../../../src/report/report.ts';
import { prepareTexts } from '../../../src/verdict/alerts/texts.ts';
import type { LatestResult } from '../../../src/verdict/records.ts';
import { reportAlertsOf } from '../../support/scenarios/watched-demo.ts';
import { listRows, render } from './one-model.ts';

/** The objects that a table shows as broken, as `PROJECT/NAME`. */
const brokenIn = (html: string, folder: string): readonly string[] =>
  listRows(html)
    .filter(({ look, url }) => look === 'broken' && url.startsWith(`${folder}/`))
    .map(({ url }) => url.slice(folder.length + 1))
    .sort();

const seriesOf = (metrics: string, name: string): readonly string[] =>
  metrics.split('\n').filter((line) => line.startsWith(`${name}{`) || line.startsWith(`${name} `));

const labelOf = (series: string, name: string): string =>
  new RegExp(`[{,]${name}="((?:[^"\\\\]|\\\\.)*)"`).exec(series)?.[1] ?? '';

const inUse = instances
  .filter(({ stopped }) => !stopped)
  .map(({ key }) => key)
  .sort();

const latestOf = (app: App) => app.evaluator.records.latest as LatestResult;

/** Expects that all outputs agree with the table of instances on who has lost a service. @param metrics of the last result */
export function expectOneStory(app: App, metrics: string): void {
  // Without any server, the table shows the last known instances in grey.
  const lost = latestOf(app).findings.some(({ silence }) => silence === 'total')
    ? inUse
    : brokenIn(render(app, '/instances') + render(app, '/instances?page=2'), 'instances');
  expectInVerdict(app, lost, metrics);
  expectInPast(app, lost);
  expectInMessages(app, lost, metrics);
  expectEgress(app, metrics);
  expectOneDescription(app);
}

function expectInVerdict(app: App, lost: readonly string[], metrics: string): void {
  const { groups, sentence, state, verified } = latestOf(app).verdict;
  expect(Number(seriesOf(metrics, 'rackwatch_verdict_instances_down')[0]?.split(' ')[1] ?? 0)).toBe(lost.length);
  if (/no internet access|no quorum, so|instances? (hang|are cut off|are down)/.test(sentence))
    expect(lost).not.toEqual([]);
  if (lost.length === 0) return;
  expect(state).toBe('broken');
  const told = [sentence, ...groups.map(({ affected }) => affected)].join(' ');
  if (lost.length > 3) expect(sentence).toContain(lost === inUse ? 'do not answer' : `${lost.length} instances`);
  else for (const name of lost) expect(told).toContain(name);
  for (const { text: line } of verified.filter(({ text }) => text.includes('instances run'))) {
    const [running = 0, total = 0, affected = 0] = line.match(/\d+/g)?.map(Number) ?? [];
    expect([total, total - running + affected], line).toEqual([inUse.length, lost.length]);
  }
}

function expectInPast(app: App, lost: readonly string[]): void {
  const { records } = app.evaluator;
  const named = records.history.entries
    .filter(({ toMs }) => toMs === undefined)
    .flatMap(({ affected = [] }) => affected)
    .filter(({ condition, kind, lasts }) => kind === 'instance' && condition === 'down' && lasts)
    .flatMap(({ names }) => names);
  expect([...new Set(named)].sort(), 'history').toEqual(lost);
  for (const name of lost.slice(0, 2))
    expect(render(app, `/instances?show=uptime&q=${name}`), `uptime of ${name}`).not.toMatch(/>100\s%/);
}

/** What each pending or firing alert would say. */
const listDescriptions = (app: App): readonly string[] =>
  (reportAlertsOf(app)?.active ?? []).map(prepareTexts(latestOf(app).verdict)).map((texts) => texts.description);

/** A list of affected instances has their number and their first names. An alert about one instance names it itself. */
function expectInMessages(app: App, lost: readonly string[], metrics: string): void {
  if (lost.length === 0) return;
  const descriptions = listDescriptions(app);
  if (lost.length > 3) {
    const lists = descriptions.flatMap((text) => /Affected: (?:.*; )?(.*)\.$/.exec(text)?.[1] ?? []);
    expect(lists).not.toEqual([]);
    for (const list of lists) {
      const [first, second, third, more] = list.split(/, | and /);
      expect([lost, more], list).toEqual([expect.arrayContaining([first, second, third]), `${lost.length - 3} more`]);
    }
    return;
  }
  const own = seriesOf(metrics, 'rackwatch_finding').filter((series) => /thing="(instance|nic)\./.test(series));
  for (const name of lost) expect([...descriptions, ...own].join('\n')).toContain(name);
}

function expectEgress(app: App, metrics: string): void {
  const all = seriesOf(metrics, 'rackwatch_network_egress');
  const cut = all.filter((series) => series.endsWith(' 0'));
  const names = cut.map((series) => `${labelOf(series, 'project')}/${labelOf(series, 'network')}`);
  expect(names.sort(), 'egress').toEqual(brokenIn(render(app, '/network'), 'networks'));
  if (latestOf(app).verdict.headline.includes('no internet access')) expect(cut).toEqual(all);
}

/** Expects the same incidents on the cards, in `status` and among the things to do, and no measured value in a label. */
function expectOneDescription(app: App): void {
  const latest = latestOf(app);
  const { groups } = latest.verdict;
  const cards = render(app, '/').replaceAll('&quot;', '"').split('class="card incident').slice(1);
  const status = renderStatus({ ...toVerdictResponse(latest.verdict), servers: [] }, Date.now());
  const rowCount = status.match(/^\w+ +\d+ (min|h|d) /gm)?.length ?? 0;
  expect(Math.min(6, rowCount + Number(/and (\d+) more incident/.exec(status)?.[1] ?? 0))).toBe(cards.length);
  const [first] = groups;
  if (!first) return;
  // The card does not repeat a name of its title.
  const names = first.affected.split(/^clients of |the service of | of | at |[,;] | and /);
  for (const text of [first.worstEffect ?? '', ...names, first.hint ?? ''])
    expect([cards[0], status]).toEqual([expect.stringContaining(text), expect.stringContaining(text)]);
  if (!first.isMaintenance && !first.cause.isUnconfirmed)
    expect(
      reportOf(app.evaluator.records, latest)
        .todo.map(({ detail }) => detail)
        .join(),
    ).toContain(first.what);
  for (const { stableWhat } of groups)
    expect(stableWhat).not.toMatch(
      /\d (%|°C|dBm|s\b|days?|hours?|times|slow|objects?|placement|addresses|connections)/,
    );
}
