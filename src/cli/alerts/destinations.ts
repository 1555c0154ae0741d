import { matchesRoute } from '../../protocols/prometheus/matchers.ts';

interface Route {
  readonly receiver?: string;
  readonly continue?: boolean;
  readonly group_by?: readonly string[];
  readonly repeat_interval?: string;
  readonly routes?: readonly Route[];
}

export type Destination = Required<Pick<Route, 'receiver' | 'group_by' | 'repeat_interval'>>;

const defaults: Destination = { receiver: '', group_by: [], repeat_interval: '4h' };

/** The routes at which an alert ends, with the values that they inherit. */
export function listDestinations(
  route: Route,
  labels: Readonly<Record<string, string>>,
  parent = defaults,
): readonly Destination[] {
  const own = { ...parent, ...route };
  const matching = (route.routes ?? []).filter((child) => matchesRoute(child, labels));
  const taken = matching.filter((_, index) => matching.slice(0, index).every((earlier) => earlier.continue));
  return taken.length > 0 ? taken.flatMap((child) => listDestinations(child, labels, own)) : [own];
}
