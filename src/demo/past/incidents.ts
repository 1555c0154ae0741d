import type { Period } from '../../archive/calendar.ts';
import type { Subject } from '../../archive/uptime.ts';
import { type ClusterPart, clusterParts } from '../../engine/cluster-part.ts';
import type { FaultName } from '../../engine/fault-names.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../engine/units.ts';
import type { Measure } from '../../usage/measures.ts';
import { addAffected } from '../../verdict/history/affected.ts';
import type { Past } from '../../verdict/history/history.ts';
import type { LogEntry } from '../../verdict/history/log-entry.ts';
import { homeServer } from '../home-server.ts';
import { type DemoInstance, instances, isStandalone, members, osds } from '../rack.ts';
import type { RackState } from '../state.ts';
import { fractionOf } from '../wave.ts';

export interface PastIncident extends Period {
  readonly check: FaultName;
  readonly thing: string;
  readonly cause: string;
  readonly worstEffect?: string;
  readonly part: ClusterPart;
  /** The instances that clients could not use. */
  readonly lost?: readonly DemoInstance[];
  /** Whether a value was missing meanwhile. */
  readonly lacks?: (measure: Measure, id: string) => boolean;
}

const running = instances.filter(({ stopped }) => !stopped);

function withoutServer(name: string, lost: readonly DemoInstance[]) {
  const ids = new Set([name, ...lost.map(({ key }) => key)]);
  return { thing: `server.${name}`, part: 'members', lost, lacks: (_: Measure, id: string) => ids.has(id) } as const;
}

const periodBefore =
  (nowMs: number) =>
  (hours: number, minutes: number): Period => {
    const fromMs = Math.round(nowMs - hours * HOUR_MS);
    return { fromMs, toMs: fromMs + minutes * MINUTE_MS };
  };

const crashOf = (key: string, period: Period): PastIncident => ({
  check: 'InstanceDown',
  thing: `instance.${key.replace('/', '.')}`,
  cause: `${key.replace('default/', '')} is down`,
  part: 'instances',
  ...period,
  lost: running.filter((instance) => instance.key === key),
});

/** The oldest first. The server has its uptime from a power cut. */
function listHomeFaults(state: RackState): readonly PastIncident[] {
  const ago = periodBefore(state.clock.now());
  const { name } = homeServer;
  return [
    crashOf('default/gitea', ago(1730.6, 52)),
    crashOf('default/nextcloud', ago(591.4, 38)),
    crashOf('default/minecraft', ago(103.2, 18)),
    {
      check: 'ClusterSilent',
      cause: `${name} does not answer`,
      ...periodBefore(state.bootedAt(name))(0.1, 7),
      ...withoutServer(name, running),
    },
  ];
}

function listFaults(nowMs: number): readonly PastIncident[] {
  const ago = periodBefore(nowMs);
  const osd = osds[5] as (typeof osds)[number];
  const onLangara = running.filter(({ home }) => home === 'langara');
  return [
    crashOf('chat/matrix', ago(4130.2, 95)),
    {
      check: 'BgpTransitLost',
      thing: 'session',
      cause: 'the cluster has no internet access',
      part: 'routing',
      ...ago(989.7, 4),
      lost: running,
    },
    crashOf('infra/mail', ago(591.4, 38)),
    {
      check: 'BmcPoweredOff',
      cause: 'langara is powered off',
      worstEffect: `${onLangara.length} instances are down`,
      ...ago(119.3, 14),
      ...withoutServer('langara', onLangara),
    },
    {
      check: 'BgpTransitSessionDown',
      thing: 'session.frr2.default.192.0.2.1',
      cause: 'frr2 has no session with core1 IPv4',
      part: 'routing',
      ...ago(15.1, 2),
    },
    {
      check: 'CephOsdDown',
      thing: `osd.${osd.id}`,
      cause: `osd.${osd.id} of ${osd.member} is down`,
      part: 'storage',
      ...ago(7.2, 47),
      lacks: (measure, id) => measure.startsWith('osd') && id === String(osd.id),
    },
    {
      check: 'OvnGatewayUnbound',
      thing: 'gateway.lxd-net9',
      cause: 'games/games has no gateway',
      part: 'network',
      ...ago(2.63, 0.75),
      lost: running.filter(({ project }) => project === 'games'),
    },
  ];
}

const REBOOT_WEEKS = 13;

/** The servers have their uptimes from the last of these rolling reboots. */
const listReboots = (state: RackState): readonly PastIncident[] =>
  members.slice(0, 12).flatMap(({ name }) => {
    const lost = running.filter(({ home, pinned }) => pinned && home === name);
    return Array.from({ length: REBOOT_WEEKS }, (_, week) => {
      const bootMs = state.bootedAt(name) - 7 * week * DAY_MS;
      return {
        check: 'MemberInMaintenance',
        cause: `${name} is evacuated`,
        ...withoutServer(name, lost),
        fromMs: bootMs - 9 * MINUTE_MS,
        toMs: bootMs + Math.round(5 + 4 * fractionOf(name + week)) * MINUTE_MS,
      };
    });
  });

/** The oldest first. */
export const listPastIncidents = (state: RackState): readonly PastIncident[] =>
  isStandalone
    ? listHomeFaults(state)
    : [...listFaults(state.clock.now()), ...listReboots(state)].sort((a, b) => a.fromMs - b.fromMs);

/** What has an uptime, with the instances of which it needs one. */
export interface Served extends Subject {
  readonly instances: readonly string[];
}

export function toEntry(
  { lacks: _, lost = [], part: __, ...incident }: PastIncident,
  served: readonly Served[],
): LogEntry {
  const { check, fromMs, toMs } = incident;
  const [isMaintenance, keys] = [check === 'MemberInMaintenance', new Set(lost.map(({ key }) => key))];
  const observations = served
    .filter((one) => one.instances.length > 0 && one.instances.every((key) => keys.has(key)))
    .map((one) => ({
      ...one,
      earlierMs: toMs - fromMs,
      condition: isMaintenance ? ('planned' as const) : ('down' as const),
    }));
  const state = lost.length > 0 && !isMaintenance ? 'broken' : 'degraded';
  return {
    ...incident,
    state,
    isMaintenance,
    size: 1,
    affected: addAffected([], { fromMs: toMs, toMs, observations }, [], observations).map(
      ({ lasts: _, ...loss }) => loss,
    ),
  };
}

/** The states of the last day. */
export function toSpans(incidents: readonly PastIncident[], nowMs: number): Past['spans'] {
  const spansOf = (scope: string) => [
    { state: 'ok', fromMs: nowMs - DAY_MS },
    ...incidents
      .filter(({ fromMs, part }) => fromMs > nowMs - DAY_MS && (scope === 'cluster' || scope === part))
      .flatMap((incident) => [
        { state: toEntry(incident, []).state, fromMs: incident.fromMs },
        { state: 'ok', fromMs: incident.toMs },
      ]),
  ];
  return Object.fromEntries(['cluster', ...clusterParts].map((scope) => [scope, spansOf(scope)]));
}
