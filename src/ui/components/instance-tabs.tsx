import { useVisit } from '../context.ts';
import { withQuery } from '../urls.ts';
import { Link } from './basics.tsx';

/** The views of the page Instances. They keep the filter, and the two usage tables their period. */
export function InstanceTabs({ current }: { readonly current: 'now' | 'instance' | 'project' | 'uptime' | 'room' }) {
  const { query } = useVisit();
  const keep = (...names: readonly string[]) =>
    Object.fromEntries(names.map((name) => [name, query.get(name) ?? undefined]));
  const filter = keep('q', 'project', 'server');
  const period = query.has('month') ? keep('month') : { range: query.get('range') ?? 'week' };
  const tabs = [
    ['now', 'Now', withQuery('instances', filter)],
    ['instance', 'Usage', withQuery('instances', { show: 'usage', ...period, ...filter })],
    ['project', 'By project', withQuery('instances', { show: 'usage', group: 'project', ...period })],
    ['room', 'Room', 'room'],
    ['uptime', 'Uptime', withQuery('instances', { show: 'uptime', ...filter })],
  ] as const;
  return (
    <div class="choice">
      {tabs.map(([name, title, url]) => (
        <Link to={url} aria-current={name === current ? 'true' : undefined}>
          {title}
        </Link>
      ))}
    </div>
  );
}
