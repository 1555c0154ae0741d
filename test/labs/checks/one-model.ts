import { expect } from 'vitest';
import type { App } from '../../../src/app.ts';
import { affectsState } from '../../../src/checks/framework/finding.ts';
import { instances } from '../../../src/demo/rack.ts';
import { serviceLosses } from '../../../src/model/redundancy/services/losses.ts';
import { toleratedFailures } from '../../../src/model/redundancy/services/rows.ts';
import { listPrograms } from '../../../src/model/services/programs.ts';
import { preparePreflight } from '../../../src/preflight/preflight.ts';
import { frrFacts } from '../../../src/sources/frr/facts.ts';
import { renderPage } from '../../../src/ui/render.tsx';
import { urlOfThing } from '../../../src/ui/urls.ts';
import { lookOf } from '../../../src/verdict/incidents/states/looks.ts';
import type { LatestResult } from '../../../src/verdict/records.ts';
import { findRoute, rowsOf } from '../../ui/render.ts';

export function render(app: App, url: string): string {
  const { pathname, searchParams: query } = new URL(url, 'http://localhost');
  const { params, view } = findRoute(pathname);
  return renderPage({ app, path: pathname.slice(1), query, params, nowMs: Date.now(), monitoring: {} }, view).html;
}

/** A cut path does not affect them, also while they are shown as unknown. */
const stoppedUrls = instances.filter(({ stopped }) => stopped).map(({ key }) => `instances/${key}`);

const lookIn = (html = ''): string | undefined => /class="state (?:mark )?(\w+)"/.exec(html)?.[1];

/** The address and the look of each row of a table that leads to the page of an object. */
export const listRows = (html: string) =>
  [...html.matchAll(/<tr><td[^>]*><a href="\.\/([\w-]+\/[^"#]+)" class="name">(.*?)<\/tr>/gs)].map(
    ([, url = '', row]) => ({ url, look: lookIn(row) }),
  );

/** Undefined for objects that the picture does not have. */
function lookInRack(rack: string, url: string): string | undefined {
  const [folder = '', ...keys] = url.split('/');
  const pattern = ['instances', 'osds'].includes(folder)
    ? `part=${folder.slice(0, -1)}.${keys.join('.')}" class="item \\w+ (\\w+)`
    : `class="card unit (\\w+)"[^>]*><h2>(?:<a [^>]*>)?${keys.join()}[ <]`;
  return new RegExp(pattern).exec(rack)?.[1];
}

/** Expects that tables, headings, paths, the picture, the menu and the search agree on each kind and state of objects. */
export function expectOneState(app: App): void {
  const rack = render(app, '/rack');
  for (const section of ['servers', 'instances', 'storage', 'network']) {
    const html = render(app, `/${section}`);
    // Volumes have no state.
    const rows = listRows(html.replace(/<table aria-label="Largest volumes">.*?<\/table>/s, ''));
    for (const { look, url } of rows) expect(lookInRack(rack, url) ?? look, `${url} in the rack`).toBe(look);
    const samples = new Map(rows.map((row) => [`${row.url.split('/')[0]} ${row.look}`, row]));
    for (const { look = '', url } of samples.values()) {
      const page = render(app, `/${url}`);
      expect(lookIn(page.split('class="heading"')[1]), `heading of ${url}`).toBe(look);
      const results = render(app, `/search?q=${url.replace('osds/', 'osd.').split('/').at(-1)}`);
      const [result] = results.split(`href="./${url}"`)[1]?.split('</a>') ?? [];
      expect(lookIn(result) ?? 'ok', `${url} in the search`).toBe(look.replace('off', 'ok'));
      if (!page.includes('>Cut at ') || ['off', 'maintenance'].includes(look) || stoppedUrls.includes(url)) continue;
      const [menu] = html.split(`href="./${section}" aria-current`)[1]?.split('</a>') ?? [];
      expect([look, lookIn(menu)], `${url} above a cut path, and its menu`).toEqual(['broken', 'broken']);
    }
  }
}

/** Expects that the pages show each finding where its object is, and that nothing silent looks fine or vanishes. */
export function expectFindingsShown(app: App): void {
  const { findings, input } = app.evaluator.records.latest as LatestResult;
  const causes = findings.filter((one) => !one.cause && affectsState(one) && !one.isUnconfirmed);
  for (const finding of new Map(causes.map((one) => [one.check, one])).values()) {
    const url = urlOfThing(input.facts, finding);
    expect(render(app, `/${url}`).split('<main')[1], `${finding.key} on ${url}`).toMatch(
      new RegExp(`class="state (mark )?(${lookOf(finding)}|broken)"`),
    );
  }
  const monitoring = render(app, '/monitoring');
  for (const [text, good, all] of monitoring.matchAll(/mark ok"[^>]*><\/span><div class="text">(\d+) of (\d+) [^<]*/g))
    expect(good, text).toBe(all);
  const states = new Map(rowsOf(monitoring, 'Targets').map(([name, state]) => [name, state]));
  for (const { source, target } of listPrograms(input.facts).filter(({ answers }) => !answers))
    expect(states.get(`${target} ${source}`), `${source} ${target}`).not.toBe('up');
  for (const { facts, target } of input.facts.of(frrFacts).filter(({ up }) => !up))
    expect(rowsOf(render(app, `/routers/${target}`), 'BGP sessions').map(([, state]) => state)).toEqual(
      (facts.peers ?? []).map(() => 'unknown'),
    );
  for (const { check, subject } of causes) {
    if (check === 'HostArrayDegraded') expect(lookIn(render(app, '/disks').split('"heading"')[1])).not.toBe('ok');
    if (check === 'OvnDatabaseSplit')
      for (const [, row] of render(app, '/network').matchAll(new RegExp(`part=${subject.keys[0]}(.*?)</tr>`, 'g')))
        expect(lookIn(row), row).not.toBe('ok');
  }
}

/** The number of objects that `expectOneState` finds both in a table and in the picture. */
export const countCompared = (app: App, section: string): number => {
  const rack = render(app, '/rack');
  return listRows(render(app, `/${section}`)).filter(({ look, url }) => look && lookInRack(rack, url)).length;
};

/** Expects that spare units, losses and preflight agree. In the demo, a member has one unit of each of these services. */
export function expectOneRedundancy(app: App): void {
  const { input } = app.evaluator.records.latest as LatestResult;
  const losses = serviceLosses(input.facts, input.services.all).filter(({ resource }) => resource !== 'backend');
  const askAbout = preparePreflight(input);
  for (const { member, name, resource } of losses.filter(({ survives }) => !survives)) {
    const rows = input.rows.filter((row) => row.service.of.resource === resource && (name ?? row.name) === row.name);
    const spare = Math.min(...rows.map(toleratedFailures));
    expect(spare, `${resource} ${name}`).toBeLessThan(1);
    if (spare === 0) expect(askAbout(member).answer, `${resource} without ${member}`).not.toBe('yes');
  }
}
