/** The used part of a dashboard in Grafana's classic model. */
export interface Dashboard {
  readonly title: string;
  readonly time: { readonly from: string; readonly to: string };
  readonly links: readonly {
    readonly title: string;
    readonly url?: string;
    readonly placement?: string;
    readonly asDropdown?: boolean;
  }[];
  readonly panels: readonly Panel[];
  readonly templating: { readonly list: readonly Variable[] };
  readonly annotations: { readonly list: readonly Annotation[] };
}

export interface Panel {
  readonly id: number;
  readonly type: string;
  readonly title: string;
  readonly description?: string;
  readonly gridPos: { readonly x: number; readonly y: number; readonly w: number; readonly h: number };
  readonly targets?: readonly Target[];
  readonly transformations?: readonly { readonly id: string; readonly options: object }[];
  readonly options?: object;
  readonly fieldConfig?: object;
  /** Minimum interval. */
  readonly interval?: string;
  /** Replaces the time range of the dashboard: `7d`. */
  readonly timeFrom?: string;
  readonly links?: readonly object[];
  readonly collapsed?: boolean;
  /** Panels of a collapsed row. */
  readonly panels?: readonly Panel[];
}

export interface Target {
  readonly refId: string;
  readonly expr: string;
  readonly legendFormat?: string;
  readonly instant?: boolean;
  readonly format?: string;
}

export interface Variable {
  readonly type: string;
  readonly name: string;
  readonly label: string;
  readonly query: string | { readonly query: string };
  readonly current?: { readonly value: string };
  readonly multi?: boolean;
  readonly includeAll?: boolean;
  readonly allValue?: string;
  readonly refresh?: number;
  readonly sort?: number;
  readonly regex?: string;
  readonly hide?: number;
}

export interface Annotation {
  readonly name: string;
  readonly iconColor: string;
  readonly enable: boolean;
}

/** Parameters of the page. */
export interface PageOptions {
  readonly dashboard: Dashboard;
  /** Replaces the start of the time range: `now-20m`. */
  readonly from?: string | undefined;
  /** Parameters of the URL: `var-member`, `viewPanel`. */
  readonly parameters: Readonly<Record<string, string>>;
  /** Whether to open collapsed rows. */
  readonly expand: boolean;
}

/** State of the page for the program that takes the picture. */
export interface Progress {
  /** Whether all panels have loaded their data. */
  isDone(): boolean;
  /** Errors, truncated texts and incomplete links, by panel. */
  errors(): readonly string[];
}

declare global {
  interface Window {
    pageOptions: PageOptions;
    progress: Progress;
    __grafana_public_path__: string;
  }
}
