import { type ComponentChildren, createContext, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { localOffset } from '../../archive/calendar.ts';
import { formatDuration, formatTime, formatValue, type TimeStyle } from '../../usage/format.ts';
import type { Unit } from '../../usage/measures.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { useVisit } from '../context.ts';
import { wordOf } from '../looks.ts';
import { relativeTo } from '../urls.ts';

export interface Children {
  readonly children?: ComponentChildren;
}

interface LinkProps extends Children {
  /** Without a leading slash. */
  readonly to: string;
  readonly class?: string | undefined;
  readonly title?: string | undefined;
  readonly 'aria-label'?: string;
  readonly 'aria-current'?: 'page' | 'true' | undefined;
}

export const Link = ({ to, ...rest }: LinkProps): JSX.Element => <a href={relativeTo(useVisit(), to)} {...rest} />;

/** A symbol and a word. */
export const State = ({ children, look }: Children & { readonly look: Look }) => (
  <span class={`state ${look}`}>{children ?? wordOf(look)}</span>
);

/** Only the symbol of a state. */
export const Mark = ({ look }: { readonly look: Look }) => (
  <span class={`state mark ${look}`} role="img" aria-label={wordOf(look)} title={wordOf(look)} />
);

export const Unknown = ({ reason = 'not reported' }: { readonly reason?: string | undefined }) => (
  <span class="soft" title={reason}>
    –
  </span>
);

/** @param reason why the value is unknown */
export const showValue = (unit: Unit, value: number | undefined, reason?: string): ComponentChildren =>
  value === undefined ? <Unknown reason={reason} /> : formatValue(unit, value);

/** A share of a limit. Only a finding about it gives it a colour. */
export const Bar = ({
  label,
  look,
  ratio,
}: {
  readonly ratio: number;
  readonly label: string;
  readonly look?: Look;
}) => <progress class={look} value={Math.min(1, ratio).toFixed(2)} aria-label={label} />;

/** A name with a second, quiet word. */
export const Name = ({
  children,
  note,
  to,
}: Children & { readonly to: string; readonly note?: string | undefined }) => (
  <Link to={to} class="name">
    {children}
    {note && <span class="soft"> {note}</span>}
  </Link>
);

/** Below it, times are in the zone of the host, which the page must name. */
export const InHostZone = createContext(false);

/** The properties of an element with a time. The script replaces its text by the time in the viewer's zone. */
export function useTime(atMs: number, style: TimeStyle, prefix?: string) {
  const { nowMs } = useVisit();
  if (useContext(InHostZone)) return { children: (prefix ?? '') + formatTime(style, atMs, nowMs, localOffset) };
  const children = `${prefix ?? ''}${formatTime(style, atMs, nowMs)} UTC`;
  return { 'data-time': Math.round(atMs), 'data-style': style, 'data-prefix': prefix, children };
}

export const Time = ({ atMs, style = 'moment' }: { readonly atMs: number; readonly style?: TimeStyle }) => (
  <span {...useTime(atMs, style)} />
);

export function Since({ atMs }: { readonly atMs: number }) {
  const elapsedMs = useVisit().nowMs - atMs;
  return (
    <span class="soft since">
      since <Time atMs={atMs} />
      {elapsedMs >= 60_000 && `, ${formatDuration(elapsedMs)}`}
    </span>
  );
}

interface CardProps extends Children {
  readonly title: string;
  readonly id?: string | undefined;
  /** Stands opposite the title. */
  readonly aside?: ComponentChildren;
}

export const Card = ({ aside, children, id, title }: CardProps) => (
  <section class="card" id={id}>
    <div class="title">
      <h2>{title}</h2>
      {aside && <div class="aside">{aside}</div>}
    </div>
    {children}
  </section>
);

export const More = ({ children, to }: Children & { readonly to: string }) => <Link to={to}>{children} →</Link>;

export const Empty = ({ children }: Children) => <p class="card empty">{children}</p>;

/** The empty state of a list that LXD or Incus provides. */
export const NoneFound = ({ what }: { readonly what: string }) => (
  <Empty>
    No {what} found. If you expected some, check your LXD or Incus source on the <Link to="monitoring">Monitoring</Link>{' '}
    page.
  </Empty>
);

/** Joins the items that are present. */
export const joined = (items: readonly ComponentChildren[], separator: string): ComponentChildren =>
  items.filter(Boolean).flatMap((item, index) => (index === 0 ? [item] : [separator, item]));

/** An item of a list, with a mark and an optional second line. */
export const markedLine = (look: Look, text: ComponentChildren, second?: ComponentChildren) => (
  <li>
    <Mark look={look} />
    <div class="text">
      {text}
      {second && <p class="soft">{second}</p>}
    </div>
  </li>
);
