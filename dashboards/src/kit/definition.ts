import type { Panel } from '@grafana/grafana-foundation-sdk/dashboard';
import { panelId } from '../../../src/rules/dashboards.ts';
import type { DashboardName } from './links.ts';
import { minIntervalOf } from './rate-window.ts';

export interface CommonOptions {
  readonly title: string;
  /** Describes the value and when it indicates a problem. */
  readonly description: string;
  /** Configuration or hardware that the panel requires. An empty panel displays it after "needs". */
  readonly needs?: string;
  /** Title of the panel on the same dashboard that names the things behind this one. */
  readonly details?: string;
  /** Dashboard with more about the subject of the panel. */
  readonly next?: DashboardName;
}

/** A panel without a position. */
export interface PanelDefinition extends Pick<CommonOptions, 'details' | 'next' | 'title'> {
  readonly id: number;
  /** @param width in columns */
  build(width: number): Panel;
}

/** Adds the properties that all types of panel have. */
export const definePanel = (options: CommonOptions, build: (width: number) => Panel): PanelDefinition => ({
  ...options,
  id: panelId(options.title),
  build: (width) => {
    const panel = { ...build(width), title: options.title, description: options.description };
    const interval = minIntervalOf(JSON.stringify(panel.targets));
    return interval === undefined ? panel : { ...panel, interval };
  },
});

/** For panels that show alerts. */
export const needsRules = 'the rule files';

/** Text of an empty panel. It is neutral, because an empty result can mean "no problem" or "no data". */
export function emptyText(needs: string | undefined): string {
  if (needs === undefined) return 'nothing known';
  // The tiles that count alerts are too narrow for more.
  return needs === needsRules ? `needs ${needs}` : `nothing known, needs ${needs}`;
}
