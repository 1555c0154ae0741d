import { describe, expect, test } from 'vitest';
import { type BuiltDashboard, type BuiltPanel, built, contentPanels, dashboardOf, overrideLinks } from './built.ts';

const linksOf = (panel: BuiltPanel) => [
  ...(panel.links ?? []),
  ...(panel.fieldConfig?.defaults.links ?? []),
  ...overrideLinks(panel),
];

/** The target of a link to a dashboard, and the variables that the link sets to a value or keeps. */
function readLink(url: string) {
  const [, name = '', query = ''] = /^\/d\/rackwatch-(\w+)\?(.*)$/.exec(url) ?? [];
  const namesBy = (pattern: RegExp) => [...query.matchAll(pattern)].map(([, variable = '']) => variable);
  return {
    target: dashboardOf(name),
    given: namesBy(/var-(\w+)=/g),
    kept: namesBy(/\$\{(\w+):queryparam\}/g),
    panelId: /viewPanel=(\d+)/.exec(query)?.[1],
  };
}

const variableOf = ({ templating }: BuiltDashboard, name: string) =>
  templating.list.find((variable) => variable.name === name);

/** Variables that select exactly one server or instance. */
const namingVariables = ({ templating }: BuiltDashboard): readonly string[] =>
  templating.list
    .filter(({ includeAll, name, type }) => type === 'query' && !includeAll && name !== 'cluster')
    .map(({ name }) => name);

describe.each(built)('%s', (name, dashboard) => {
  const panels = contentPanels(dashboard);
  const panelUrls = panels
    .flatMap(linksOf)
    .map(({ url }) => url)
    .filter((url) => url.startsWith('/d/'));

  const buttons = dashboard.links.filter(({ asDropdown }) => !asDropdown);

  test('has eight buttons, and one dropdown with all other dashboards', () => {
    const [dropdown, ...others] = dashboard.links.filter(({ asDropdown }) => asDropdown);
    const inDropdown = built.filter(([, { tags }]) => dropdown?.tags.every((tag) => tags.includes(tag)));
    expect([buttons.length, others.length]).toEqual([8, 0]);
    const targets = [...buttons.map(({ url }) => readLink(url).target), ...inDropdown.map(([, target]) => target)];
    expect(targets.map(({ uid }) => uid).toSorted()).toEqual(built.map(([, { uid }]) => uid).toSorted());
    expect(dashboard.links.filter(({ placement }) => placement)).toEqual([]);
    // The dropdown passes all variables, and so their value "All".
    expect([dropdown?.includeVars, ...buttons.filter(({ includeVars }) => includeVars)]).toEqual([name !== 'fleet']);
    expect(inDropdown.flatMap(([, target]) => namingVariables(target))).toEqual([]);
  });

  test('links keep the data source, set existing variables, and pass "All" only to variables that have it', () => {
    for (const url of [...panelUrls, ...buttons.map((link) => link.url)]) {
      const { given, kept, target } = readLink(url);
      expect(kept, url).toContain('datasource');
      for (const variable of [...given, ...kept]) expect(variableOf(target, variable), url).toBeDefined();
      const withAll = kept.filter((variable) => variableOf(dashboard, variable)?.includeAll);
      expect(
        withAll.filter((variable) => !variableOf(target, variable)?.includeAll),
        url,
      ).toEqual([]);
    }
  });

  test('links of panels name the server or instance that they open, and open existing panels', () => {
    for (const url of panelUrls) {
      const { given, kept, panelId, target } = readLink(url);
      expect([...given, ...kept], url).toEqual(expect.arrayContaining([...namingVariables(target)]));
      if (panelId)
        expect(
          contentPanels(target).map(({ id }) => String(id)),
          url,
        ).toContain(panelId);
    }
  });

  test('a series only links with its own labels, and a table only by column', () => {
    for (const { fieldConfig, targets = [], title, type } of panels.filter((panel) => panel.type !== 'stat'))
      for (const { url } of fieldConfig?.defaults.links ?? []) {
        const labels = [...url.matchAll(/__field\.labels\.(\w+)/g)].map(([, label]) => `{{${label}}}`);
        expect([type, labels.length > 0], title).toEqual([expect.not.stringMatching('table'), true]);
        for (const { legendFormat } of targets)
          for (const label of labels) expect(legendFormat, title).toContain(label);
      }
  });

  test('cells with "none" or without a value are no links', () => {
    for (const { fieldConfig, targets = [], title, transformations = [] } of panels.filter(
      ({ type }) => type === 'table',
    )) {
      const titles = transformations.at(-1)?.options['renameByName'] as Readonly<Record<string, string>>;
      const [, placeholder = ''] = /"(\w+)", "none"/.exec(targets[0]?.expr ?? '') ?? [];
      for (const { matcher, properties } of fieldConfig?.overrides ?? []) {
        if (!properties.some(({ id }) => id === 'links')) continue;
        expect(matcher.options, title).not.toBe(titles[placeholder]);
        expect(properties, title).toContainEqual({ id: 'noValue', value: '' });
      }
    }
  });
});
