import { parse } from 'yaml';
import { durationMsOf } from '../../engine/units.ts';
import { TEST_LABEL } from '../configure/routes.ts';

/** An integration of a receiver, such as `email` or `pagerduty`. */
export interface Integration {
  readonly receiver: string;
  readonly type: string;
  readonly sendsResolved: boolean;
  /** The earliest and the latest start of the notification of a new alert, over all routes to the receiver. */
  readonly minDelayMs: number;
  readonly maxDelayMs: number;
  /** Why this Alertmanager may not send the notification at all. */
  readonly reasonToSkip: string | undefined;
}

interface Route {
  readonly receiver?: string;
  readonly matchers?: readonly string[];
  readonly group_wait?: string;
  readonly group_interval?: string;
  readonly mute_time_intervals?: readonly string[];
  readonly active_time_intervals?: readonly string[];
  readonly routes?: readonly Route[];
}

/** Integrations are listed under keys such as `email_configs`. */
type ReceiverConfig = Readonly<{ name: string } & Record<string, unknown>>;

/** The route and its descendants, each with the values that it inherits. */
function flatten(route: Route): readonly { receiver: string; delaysMs: readonly number[]; hasTimes: boolean }[] {
  const { group_interval = '5m', group_wait = '30s', receiver = '', routes = [] } = route;
  // Only the test message of `init` takes such a route.
  if (route.matchers?.[0]?.startsWith(`${TEST_LABEL}=`)) return [];
  const hasTimes = (route.mute_time_intervals ?? route.active_time_intervals) !== undefined;
  return [
    { receiver, delaysMs: [group_wait, group_interval].map(durationMsOf), hasTimes },
    ...routes.flatMap((child) => flatten({ receiver, group_wait, group_interval, ...child })),
  ];
}

/** @param config the configuration as Alertmanager reports it */
export function listIntegrations(config: string, hasPeers: boolean): readonly Integration[] {
  const { receivers, route } = parse(config) as { receivers: readonly ReceiverConfig[]; route: Route };
  const allRoutes = flatten(route);
  return receivers.flatMap(({ name: receiver, ...keys }) => {
    const routes = allRoutes.filter((candidate) => candidate.receiver === receiver);
    const delays = routes.flatMap(({ delaysMs }) => delaysMs);
    const ofPeers = hasPeers ? 'another Alertmanager of the mesh may send the test' : undefined;
    const common = {
      receiver,
      minDelayMs: Math.min(...delays),
      maxDelayMs: Math.max(...delays),
      reasonToSkip: routes.some(({ hasTimes }) => hasTimes) ? 'quiet hours may hold the test back' : ofPeers,
    };
    return Object.entries(keys).flatMap(([key, configs]) => {
      const [, type] = /^(\w+)_configs$/.exec(key) ?? [];
      if (type === undefined || !Array.isArray(configs)) return [];
      return configs.map(({ send_resolved }) => ({ ...common, type, sendsResolved: send_resolved === true }));
    });
  });
}
