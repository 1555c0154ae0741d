import { dashboards } from '../../dashboards/src/index.ts';

/** Fields of a panel's query that the tests use. */
export interface Target {
  readonly refId: string;
  readonly expr: string;
  readonly legendFormat?: string;
  readonly range?: boolean;
  readonly instant?: boolean;
  readonly format?: string;
  /** Minimum step. */
  readonly interval?: string;
  readonly datasource?: { readonly uid?: string };
}

export interface BuiltLink {
  readonly title: string;
  readonly url: string;
}

interface HeaderLink extends BuiltLink {
  readonly asDropdown: boolean;
  readonly includeVars: boolean;
  readonly tags: readonly string[];
  readonly placement?: string;
}

interface FieldDefaults {
  readonly unit?: string;
  readonly noValue?: string;
  readonly displayName?: string;
  readonly max?: number;
  readonly color?: { readonly mode: string };
  readonly mappings?: readonly object[];
  readonly thresholds?: { readonly steps: readonly { readonly color: string }[] };
  readonly links?: readonly BuiltLink[];
  readonly custom?: { readonly axisSoftMax?: number; readonly thresholdsStyle?: { readonly mode: string } };
}

export interface BuiltPanel {
  readonly id: number;
  readonly type: string;
  readonly title?: string;
  readonly description?: string;
  readonly datasource?: { readonly uid?: string };
  readonly gridPos: { readonly x: number; readonly y: number; readonly w: number; readonly h: number };
  readonly targets?: readonly Target[];
  /** Minimum interval. */
  readonly interval?: string;
  /** Links in the header. */
  readonly links?: readonly BuiltLink[];
  /** Panels of a collapsed row. */
  readonly panels?: readonly BuiltPanel[];
  readonly fieldConfig?: {
    readonly defaults: FieldDefaults;
    readonly overrides: readonly {
      readonly matcher: { readonly options?: unknown };
      readonly properties: readonly { readonly id: string; readonly value?: unknown }[];
    }[];
  };
  readonly options?: {
    readonly legend?: { readonly showLegend?: boolean };
    readonly sortBy?: readonly { readonly displayName: string }[];
  };
  readonly transformations?: readonly { readonly id: string; readonly options: Record<string, unknown> }[];
}

export interface BuiltVariable {
  readonly name: string;
  readonly type: string;
  readonly definition?: string;
  readonly regex?: string;
  readonly current?: { readonly text: string; readonly value: string };
  readonly multi?: boolean;
  readonly includeAll?: boolean;
  readonly allValue?: string;
}

export interface BuiltDashboard {
  readonly uid: string;
  readonly title: string;
  readonly description: string;
  readonly tags: readonly string[];
  readonly links: readonly HeaderLink[];
  readonly panels: readonly BuiltPanel[];
  readonly templating: { readonly list: readonly BuiltVariable[] };
  readonly annotations: { readonly list: readonly { readonly name: string; readonly expr?: string }[] };
}

/** Pairs of the name in the UID, and dashboard in Grafana's format. */
export const built = Object.entries(JSON.parse(JSON.stringify(dashboards)) as Record<string, BuiltDashboard>);

/** Panels that are visible when the dashboard opens, except row headers. */
export const openPanels = ({ panels }: BuiltDashboard): readonly BuiltPanel[] =>
  panels.filter(({ type }) => type !== 'row');

/** All panels except row headers, including those of collapsed rows. */
export const contentPanels = ({ panels }: BuiltDashboard): readonly BuiltPanel[] =>
  panels.flatMap((panel) => (panel.type === 'row' ? (panel.panels ?? []) : [panel]));

/** @throws if there is no such dashboard */
export function dashboardOf(name: string): BuiltDashboard {
  const [, dashboard] = built.find(([candidate]) => candidate === name) ?? [];
  if (!dashboard) throw new Error(`no dashboard ${name}`);
  return dashboard;
}

/** Links of table columns and of single series. */
export const overrideLinks = ({ fieldConfig }: BuiltPanel): readonly BuiltLink[] =>
  (fieldConfig?.overrides ?? [])
    .flatMap(({ properties }) => properties.filter(({ id }) => id === 'links'))
    .flatMap(({ value }) => value as readonly BuiltLink[]);

/** Parses `query_result(expression)`. */
export const readQueryResult = (definition: string): string | undefined =>
  /^query_result\((.+)\)$/s.exec(definition)?.[1];

/** Parses `label_values(metric{matchers}, label)`. */
export function readLabelValues(definition: string): { readonly series: string; readonly label: string } {
  const [, series, label] = /^label_values\((.+), *(\w+)\)$/.exec(definition) ?? [];
  if (!series || !label) throw new Error(`not a query of label values: ${definition}`);
  return { series, label };
}

export type Values = Readonly<Record<string, string>>;

/** Replaces `$name` and `${name}` with values. @throws for an unknown name */
export function substitute(expression: string, values: Values): string {
  return expression.replace(/\$(?:\{(\w+)(?::\w+)?\}|([a-z_]\w*))/g, (_, braced, plain) => {
    const value = values[braced ?? plain];
    if (value === undefined) throw new Error(`no variable ${braced ?? plain}: ${expression}`);
    return value;
  });
}

/** A query of a panel, with "All" for the variables that `values` omits. @throws if there is no such query */
export function queryOf(name: string, title: string, values: Values = {}, refId = 'A'): string {
  const dashboard = dashboardOf(name);
  const { targets = [] } = contentPanels(dashboard).find((panel) => panel.title === title) ?? {};
  const target = targets.find((candidate) => candidate.refId === refId);
  if (!target) throw new Error(`${name} has no query ${refId} in a panel ${title}`);
  const all = Object.fromEntries(dashboard.templating.list.map((variable) => [variable.name, '.*']));
  return substitute(target.expr, { ...all, __range: '1h', __interval: '1m', __rate_interval: '5m', ...values });
}
