import type { ComponentChildren } from 'preact';
import type { RangeName } from '../../usage/ring.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { rangeLabels, rangeNames, rangeOf, reachesChosenTime, useVisit } from '../context.ts';
import { changeQuery, type Dashboard, dashboardUrl, linksOf, relativeTo } from '../urls.ts';
import { type Children, joined, Link, Mark } from './basics.tsx';

interface HeadingProps extends Children {
  readonly title: string;
  readonly note?: string | undefined;
  readonly look?: Look;
  /** Short facts below the title. Absent ones are left out. */
  readonly facts?: readonly ComponentChildren[];
}

/** The first line of a page. Its children are controls. */
export const Heading = ({ children, facts = [], look, note, title }: HeadingProps) => (
  <div class="heading">
    {look && <Mark look={look} />}
    <div class="text">
      <h1>
        {title}
        {note && <span class="soft"> {note}</span>}
      </h1>
      {facts.some(Boolean) && <p>{joined(facts, ' · ')}</p>}
    </div>
    {children && <div class="controls">{children}</div>}
  </div>
);

/** Selects the period of the graphs and tables. */
export function Ranges({ dashboard }: { readonly dashboard?: Dashboard }) {
  const visit = useVisit();
  const range = rangeOf(visit);
  const grafana = dashboard && dashboardUrl(dashboard, linksOf(visit));
  const urlOfRange = (name: RangeName) => {
    const time = reachesChosenTime(visit, name) ? {} : { at: undefined, by: undefined };
    return changeQuery(visit, { range: name === 'hour' ? undefined : name, ...time });
  };
  return (
    <div class="choice">
      {rangeNames.map((name) => (
        <Link to={urlOfRange(name)} aria-current={name === range ? 'true' : undefined}>
          {rangeLabels[name]}
        </Link>
      ))}
      {grafana && (
        <a href={grafana} rel="noreferrer">
          Grafana ↗
        </a>
      )}
    </div>
  );
}

interface Selection {
  readonly name: string;
  /** The text of the choice that selects everything. */
  readonly all: string;
  readonly values: readonly string[];
}

/** The filter of the tables of a page. The script applies it while the user types. */
export function Filter({
  hint,
  selections = [],
}: {
  readonly hint: string;
  readonly selections?: readonly Selection[];
}) {
  const visit = useVisit();
  const { path, query } = visit;
  const kept = [...query].filter(
    ([name]) => name.endsWith('sort') || ['range', 'month', 'group', 'show', 'at', 'by'].includes(name),
  );
  return (
    <form class="filter" action={relativeTo(visit, path)} aria-label="Filter" data-filter>
      <input type="search" name="q" id="filter" value={query.get('q') ?? ''} placeholder={hint} aria-label={hint} />
      {selections.map(({ all, name, values }) => (
        <select name={name} id={`filter-${name}`} aria-label={name}>
          <option value="">{all}</option>
          {values.map((value) => (
            <option selected={value === query.get(name)} value={value}>
              {value}
            </option>
          ))}
        </select>
      ))}
      {kept.map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <button type="submit" class="button without-script">
        Filter
      </button>
    </form>
  );
}
