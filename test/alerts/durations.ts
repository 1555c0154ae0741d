import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';
import { resolveRecordings, secondsOf } from './shipped.ts';

/** Longest supported scrape interval. A reading remains current for this long. */
export const MAX_SCRAPE_SECONDS = 120;

/** While rackwatch is down, its last values return for one evaluation at least this often, see alerts/README.md. */
export const MAX_PAUSE_SECONDS = 180;

/** Longer ranges look up the history of a thing, such as the member that it ran on. */
const MAX_WINDOW_SECONDS = 30 * 60;

interface Window {
  /** Function that is applied to the range. */
  readonly name: string;
  readonly seconds: number;
}

/** Ranges that can keep an expression true. The right side of `and` and `unless` only removes series. */
function windowsOf(expression: string): readonly Window[] {
  const expr = resolveRecordings(expression);
  const textOf = ({ from, to }: SyntaxNode) => expr.slice(from, to);
  const windows: Window[] = [];
  parser.parse(expr).iterate({
    enter: ({ node }) => {
      if (isRightOfSet(node)) return false;
      if (node.name !== 'MatrixSelector') return true;
      const [name = ''] = /^\w+/.exec(textOf(node.parent?.parent ?? node)) ?? [];
      windows.push({ name, seconds: secondsOf(/\[(\w+)\]$/.exec(textOf(node))?.[1] ?? '') });
      return true;
    },
  });
  return windows;
}

export function isRightOfSet(node: SyntaxNode): boolean {
  const { parent } = node;
  if (parent?.name !== 'BinaryExpr' || !(parent.getChild('And') ?? parent.getChild('Unless'))) return false;
  return parent.firstChild?.from !== node.from;
}

/** Time for which the expression can remain true after the fault has ended. */
const windowSecondsOf = (expr: string): number =>
  Math.max(0, ...windowsOf(expr).flatMap(({ seconds }) => (seconds <= MAX_WINDOW_SECONDS ? seconds : [])));

/** Whether the expression counts events or failed scrapes, for which it needs several readings. */
export const countsEvents = (expr: string): boolean =>
  windowsOf(expr).some(({ name }) => /^(increase|changes|resets|avg_over_time)$/.test(name));

/** The shortest `for` with which a single reading fires no alert. */
export function minForSeconds(expr: string): number {
  if (countsEvents(expr)) return 0;
  return Math.max(MAX_SCRAPE_SECONDS, windowSecondsOf(expr));
}

interface Timed {
  readonly expr: string;
  readonly for?: string | undefined;
  readonly keep_firing_for?: string | undefined;
}

export const keepSecondsOf = ({ keep_firing_for = '0s' }: Timed): number => secondsOf(keep_firing_for);
