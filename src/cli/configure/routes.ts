import { type Severity, severities } from '../../config/notify.ts';
import { isHeldBack, type Receiver } from './receivers.ts';

export interface Route {
  readonly receiver?: string;
  readonly matchers?: readonly string[];
  readonly continue?: boolean;
  readonly group_by?: readonly string[];
  readonly group_wait?: string;
  readonly group_interval?: string;
  readonly mute_time_intervals?: readonly string[];
  readonly active_time_intervals?: readonly string[];
  readonly routes?: readonly Route[];
}

/** A receiver of Alertmanager: the part of a `Receiver` that uses one of the shipped routes. */
export interface Channel {
  readonly name: string;
  readonly receiver: Receiver;
  /** The receiver of this route in the shipped alertmanager.yml. */
  readonly shippedRoute: string;
  readonly severities: readonly Severity[];
}

export const NOBODY = 'nobody';
export const WEEKLY = 'weekly';

/** Mail gets critical alerts in the large groups of warnings. All others get them as fast as a pager. */
export function listChannels(receiver: Receiver): readonly Channel[] {
  const { kind, name } = receiver;
  if (kind === 'heartbeat') return [{ name, receiver, shippedRoute: 'deadmansswitch', severities: [] }];
  const routes = { critical: kind === 'mail' ? 'mail' : 'pager', warning: 'mail', info: 'digest' };
  const wanted = severities.filter((severity) => receiver.severities.includes(severity));
  const channels = [...new Set(wanted.map((severity) => routes[severity]))].map((shippedRoute) => {
    const routed = wanted.filter((severity) => routes[severity] === shippedRoute);
    return { name: [name, ...routed].join('-'), receiver, shippedRoute, severities: routed };
  });
  const weekly = { name: `${name}-${WEEKLY}`, receiver, shippedRoute: WEEKLY, severities: [] };
  return receiver.getsReport ? [...channels, weekly] : channels;
}

/** The label of a test message, with the name of its receiver. */
export const TEST_LABEL = 'test_receiver';

/** Alertmanager gives a notification up after `group_interval`. */
export const TEST_TIMEOUT_SECONDS = 20;

/** Sends at once, also in quiet hours, through the channel that gets a critical outage. */
export function routeTest(receiver: Receiver): Route {
  const [channel] = listChannels(receiver);
  return {
    matchers: [`${TEST_LABEL}="${receiver.name}"`],
    receiver: channel?.name ?? NOBODY,
    group_by: ['...'],
    group_wait: '0s',
    group_interval: `${TEST_TIMEOUT_SECONDS}s`,
  };
}

const withSeverities = (list: readonly Severity[]) => [`severity=~"${list.join('|')}"`];

/** Repeats each shipped route for each channel that uses it. Alerts that nobody wants end at the receiver `nobody`. */
export function renderRoute(
  { routes = [], ...root }: Route,
  channels: readonly Channel[],
  first: readonly Route[] = [],
): Route {
  const copies = routes.flatMap((route) => {
    if (route.receiver === NOBODY) return [route];
    const users = channels.filter(({ shippedRoute }) => shippedRoute === route.receiver);
    return users.flatMap((channel) =>
      withCriticalOutages(
        splitByQuietHours({ ...route, receiver: channel.name, continue: true }, channel),
        channel,
      ).map((copy) => withProjects(copy, channel.receiver)),
    );
  });
  const ofCluster = channels.filter(({ receiver }) => !receiver.projects);
  const unwanted = severities.filter((severity) =>
    ofCluster.every((channel) => !channel.severities.includes(severity)),
  );
  const rest = unwanted.length > 0 ? [{ matchers: withSeverities(unwanted), receiver: NOBODY }] : [];
  const fallback = ofCluster.find(({ severities }) => severities.includes('warning'))?.name ?? NOBODY;
  return { ...root, receiver: fallback, routes: [...first, ...copies, ...routeFailures(ofCluster), ...rest] };
}

function withProjects(route: Route, { projects }: Receiver): Route {
  if (!projects) return route;
  const matcher = `project=~${JSON.stringify(projects.map(escapePattern).join('|'))}`;
  return { ...route, matchers: [...(route.matchers ?? []), matcher] };
}

/** For a regular expression of Prometheus or Alertmanager. */
export const escapePattern = (text: string): string => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** A critical outage also stands for warnings, so a receiver that only wants those gets it as one of them. */
function withCriticalOutages(own: readonly Route[], { receiver, severities }: Channel): readonly Route[] {
  if (!severities.includes('warning') || receiver.severities.includes('critical')) return own;
  return own.flatMap((route) => [
    { ...route, matchers: [...(route.matchers ?? []), 'alertname!="Outage"'] },
    { ...route, matchers: ['alertname="Outage"'] },
  ]);
}

/** The alert about a failing receiver is critical, but the only working receiver may be one that gets no such alerts. */
const routeFailures = (channels: readonly Channel[]): readonly Route[] =>
  channels
    .filter(({ receiver }, index) => receiver !== channels[index - 1]?.receiver)
    .filter(({ severities }) => severities.length > 0 && !severities.includes('critical'))
    .map(({ name, receiver }) => {
      const route = { matchers: ['alertname="AlertmanagerNotificationsFailing"'], receiver: name, continue: true };
      return receiver.quietHours ? mute(route, receiver) : route;
    });

function splitByQuietHours(route: Route, { receiver, severities, shippedRoute }: Channel): readonly Route[] {
  if (severities.length === 0) return [receiver.quietHours ? mute(route, receiver) : route];
  const select = (isHeld: boolean) => {
    const selected = severities.filter((severity) => isHeldBack(receiver, severity) === isHeld);
    return selected.length > 0 ? [{ ...route, matchers: withSeverities(selected) }] : [];
  };
  const holdBack = shippedRoute === 'digest' ? sendAfterQuietHours : mute;
  return [...select(false), ...select(true).map((held) => holdBack(held, receiver))];
}

/** Routes do not inherit time intervals. */
const mute = (route: Route, receiver: Receiver): Route => ({
  ...route,
  mute_time_intervals: [`${receiver.name}-quiet`],
  ...(route.routes && { routes: route.routes.map((child) => mute(child, receiver)) }),
});

/** A daily attempt could fall into the quiet hours every day. Of hourly attempts, one a day is in the hour after them. */
const sendAfterQuietHours = (route: Route, { name }: Receiver): Route => ({
  ...route,
  group_interval: '1h',
  active_time_intervals: [`${name}-digest`],
});

export function renderTimeIntervals({ name, quietHours, severities }: Receiver) {
  if (!quietHours) return [];
  const { from, time_zone: location, to } = quietHours;
  const interval = (use: string, start: string, end: string) => ({
    name: `${name}-${use}`,
    time_intervals: [{ times: splitAtMidnight(start, end), location }],
  });
  const anHourLater = to.replace(/^\d+/, (hour) => String((Number(hour) + 1) % 24).padStart(2, '0'));
  return [interval('quiet', from, to), ...(severities.includes('info') ? [interval('digest', to, anHourLater)] : [])];
}

function splitAtMidnight(start: string, end: string) {
  const span = (start_time: string, end_time: string) => (start_time < end_time ? [{ start_time, end_time }] : []);
  return start < end ? span(start, end) : [...span(start, '24:00'), ...span('00:00', end)];
}
