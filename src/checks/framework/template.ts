import { numberInWords } from '../../engine/units.ts';

/** The settings and the rule for which a template is rendered. */
export interface RenderContext {
  /** Name of the label that identifies the cluster. */
  readonly clusterLabel: string;
  readonly limits: Limits;
  /** The rule file, without `.yml`. */
  readonly file: string;
  /** Name of the alert. Empty in a recording rule, which several alerts may share. */
  readonly alert: string;
  /** The alert's `for`, such as `5m`. */
  readonly delay: string;
  /** Adds a recording rule to the file. */
  record(recording: Recording): void;
}

/** PromQL or text that depends on the settings. The result may have several lines. */
export interface Template {
  render(context: RenderContext): string;
}

/** A recording rule. In a template, it stands for its name. */
export interface Recording extends Template {
  readonly name: string;
  readonly expr: Text;
  readonly comment: Comment;
  /** It reads hours or days of samples, and is evaluated rarely. */
  readonly isOfHistory?: true;
}

/** A threshold that `limits:` can change. In a template, it stands for its value. */
export interface Limit extends Template {
  readonly defaultValue: number;
  /** A `ratio` is above 0 and at most 1. An `amount` is above 0, and a `count` may be 0. */
  readonly kind: 'ratio' | 'amount' | 'count';
  /** One sentence for the reference of the configuration, with the unit. */
  readonly help: string;
}

/** The thresholds and delays in effect. */
export interface Limits {
  /** @param instance for a threshold that its keys can raise (instances/exceptions.ts) */
  of(limit: Limit, instance?: { readonly project: string; readonly name: string }): number;
  /** The `for` of an alert, if it was changed. */
  delayOf(alert: string): string | undefined;
  isOff(fault: string): boolean;
}

export type Text = string | Template;

/** Lines of a comment in the rule file. */
export type Comment = readonly Text[];

export const render = (value: Text | number, context: RenderContext): string =>
  typeof value === 'object' ? value.render(context) : String(value);

/** Tag for a text. If it starts with a line break, the indentation of its first line is removed from all lines. */
export function template(strings: TemplateStringsArray, ...values: readonly (Text | number)[]): Template {
  const [indentation = '\n'] = /^\n */.exec(strings[0] ?? '') ?? [];
  const pieces = strings.map((piece) => piece.replaceAll(indentation, '\n'));
  return {
    render: (context) =>
      pieces
        .map((piece, index) => piece + render(values[index] ?? '', context))
        .join('')
        .trim(),
  };
}

/** Tag for an expression. Editors highlight it by this name. */
export const promql: typeof template = (strings, ...values) => template(strings, ...values);

/** The label `cluster`, which `rackwatch rules --cluster-label` renames. */
export const cluster: Template = { render: ({ clusterLabel }) => clusterLabel };

const unitNames: Readonly<Record<string, string>> = {
  ms: 'millisecond',
  s: 'second',
  m: 'minute',
  h: 'hour',
  d: 'day',
  w: 'week',
  y: 'year',
};

/** Turns a duration of Prometheus into words: `five minutes`, `an hour and 30 minutes`. */
export function durationInWords(duration: string): string {
  if (duration === '30m') return 'half an hour';
  const amounts = [...duration.matchAll(/([\d.]+)([a-z]+)/g)].map(([, count, unit = '']) =>
    count === '1'
      ? `${unit === 'h' ? 'an' : 'a'} ${unitNames[unit]}`
      : `${numberInWords(Number(count))} ${unitNames[unit]}s`,
  );
  return amounts.join(' and ');
}

/** The alert's `for` in words. */
export const delay: Template = { render: (context) => durationInWords(context.delay) };
