import { plural } from '../../checks/framework/finding.ts';
import type { FactsView } from '../../engine/insight.ts';
import { isRunning, viewCluster } from '../../model/cluster-view.ts';
import { listRebootNeeds } from '../../model/instances/upkeep.ts';
import { knownList } from '../../model/known-list.ts';
import { hostMemories } from '../../model/members/host-memory.ts';
import { type HostSize, hasNodeExporter, hostSizes } from '../../model/members/hosts.ts';
import { apiHostOf, membersByName } from '../../model/members/index-of-members.ts';
import { currentLinks } from '../../model/network/links.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { isOsdUp } from '../../model/storage/ceph-layout.ts';
import { thingOf } from '../../model/things.ts';
import type { Preflight } from '../../preflight/preflight.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { conditionsOfInstances } from '../../verdict/incidents/states/availability.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { readServer } from '../../verdict/incidents/states/readings.ts';
import { Link, State } from '../components/basics.tsx';
import {
  countColumn,
  graphColumn,
  nameColumn,
  type Status,
  shareColumn,
  stateColumn,
  usageColumn,
} from '../components/columns.tsx';
import { type Column, naturalKey } from '../components/table.tsx';
import { lastSeen, type Page, serverNames } from '../context.ts';
import { countFaults } from '../looks.ts';
import { tableValues } from '../past/range-values.ts';
import { urlOf } from '../urls.ts';

export interface ServerRow {
  /** The name. */
  readonly id: string;
  readonly status: Status;
  readonly reason: string | undefined;
  readonly host: HostSize | undefined;
}

function statusOf({ facts, states }: Page, name: string): Status {
  const server = thingOf('server', name);
  const [look, { word }] = [states.of(server), readServer(facts, name)];
  if (states.lostServers.includes(name) && word !== 'powered off') return { look, word: 'does not answer' };
  const faults = states.findingsOf(server).filter(({ state }) => state !== 'info');
  const isAbsent = word !== 'online' && faults.some(({ thing }) => thing === server.id);
  return { look, word: (!isAbsent && countFaults(faults)) || word };
}

export function serverRows(page: Page): readonly ServerRow[] {
  const hosts = hostSizes(page.facts);
  const members = new Set(page.records.lastKnown.servers?.items.map(({ name }) => name));
  const age = lastSeen(page, 'servers');
  const names = serverNames(page).toSorted((a, b) => (naturalKey(a) < naturalKey(b) ? -1 : 1));
  return names.map((id) => {
    const { look, word } = readServer(page.facts, id);
    const row = { id, status: statusOf(page, id), reason: look === 'ok' ? undefined : word, host: hosts.get(id) };
    const isSilent = members.has(id) && !viewCluster(page.facts).reachable.get(id);
    if (!age || !isSilent) return row;
    const hasFault = row.status.look !== 'ok' && row.status.look !== 'unknown';
    const status: Status = hasFault
      ? { ...row.status, word: `${row.status.word}, ${age}` }
      : { look: 'unknown', word: age };
    return { ...row, status, reason: row.reason ?? age };
  });
}

/** The addresses of its API, its links and its BMC. */
export function addressesOf(facts: FactsView, name: string): readonly string[] {
  const member = membersByName(facts).get(name);
  const ofLinks = currentLinks(facts).flatMap((link) => (link.member === name ? (link.addresses ?? []) : []));
  const ofBmc = facts.of(bmcFacts).flatMap(({ facts: bmc }) => (bmc.member === name ? (bmc.address ?? []) : []));
  return [...new Set([...(member ? [apiHostOf(member)] : []), ...ofLinks, ...ofBmc])].filter(Boolean);
}

type Counts = ReadonlyMap<string, readonly [number, number]>;

const countBy = <T extends { readonly member: string }>(all: readonly T[], works: (one: T) => boolean): Counts =>
  new Map(
    [...Map.groupBy(all, ({ member }) => member)].map(([member, own]) => [
      member,
      [own.filter(works).length, own.length],
    ]),
  );

const osdCounts = oncePerView((facts) => countBy(knownList(facts, cephFacts, 'osds') ?? [], isOsdUp));

export const rebootLooks: Readonly<Record<Preflight['answer'], Look>> = {
  yes: 'ok',
  no: 'degraded',
  unknown: 'unknown',
};

function rebootNeedColumn({ facts }: Page): Column<ServerRow> {
  const reasons = new Map(listRebootNeeds(facts).map(({ member, reason }) => [member, reason]));
  return {
    title: 'Updates',
    value: ({ id }) => reasons.get(id),
    cell: ({ id }) =>
      reasons.has(id) ? (
        <Link to={`${urlOf('servers', id)}#reboot`} title={reasons.get(id)}>
          <State look="info">needs a reboot</State>
        </Link>
      ) : undefined,
  };
}

const rebootColumn = ({ reboots }: Page): Column<ServerRow> => ({
  title: 'Reboot now?',
  isExtra: true,
  value: ({ id }) => reboots?.get(id)?.answer,
  cell({ id, reason }) {
    const preflight = reboots?.get(id);
    if (!preflight || reason !== undefined) return undefined;
    const { answer, reasons } = preflight;
    return (
      <Link to={`${urlOf('servers', id)}#reboot`} title={reasons[0]?.text}>
        <State look={rebootLooks[answer]}>{answer === 'no' ? `no: ${plural(reasons.length, 'reason')}` : answer}</State>
      </Link>
    );
  },
});

/** Only node_exporter reports the CPU time of the whole host. */
export function cpuTitle(
  { facts }: Pick<Page, 'facts'>,
  members: readonly string[] = [...hostSizes(facts).keys()],
): string {
  return members.every((member) => hasNodeExporter(facts, member)) ? 'CPU' : 'Instance CPU';
}

/** The virtual machines that the CPU time of the instances lacks. @param member by default, all of them */
export function countUnmeasured({ facts }: Pick<Page, 'facts'>, member?: string): number {
  const summed = facts
    .of(lxdFacts)
    .filter((one) => !hasNodeExporter(facts, one.target) && one.target === (member ?? one.target));
  return summed.flatMap((one) => one.facts.withoutAgent ?? []).length;
}

export function describeCpuGap(page: Page, member?: string): string | undefined {
  const count = countUnmeasured(page, member);
  return count > 0 ? `excludes ${plural(count, 'VM')} without an agent` : undefined;
}

function memoryColumn(page: Page): Column<ServerRow> {
  const { subtitle, value } = tableValues(page, 'serverMemory');
  const shareOf = ({ host, id }: ServerRow) => ({
    used: value(id),
    size: host?.memoryTotalBytes,
    isUpperBound: hostMemories(page.facts).get(id)?.isUpperBound === true,
  });
  return shareColumn('Memory', shareOf, { subtitle });
}

const cpuHelp = 'CPU usage of the whole server. Without node_exporter, only its instances are counted.';

export function serverColumns(page: Page): readonly Column<ServerRow>[] {
  const { facts, verdict } = page;
  const extra = { isExtra: true };
  const conditionOf = conditionsOfInstances(verdict.availability);
  const instanceCounts = countBy(
    viewCluster(facts).instances ?? [],
    (one) => isRunning(one) && conditionOf(one) !== 'down',
  );
  const hasInstances = viewCluster(facts).instances !== undefined;
  return [
    nameColumn(({ id }) => ({ name: id, url: urlOf('servers', id) })),
    stateColumn(({ status }) => status),
    {
      ...graphColumn(page, cpuTitle(page), 'serverCpu', { help: cpuHelp }, ({ id }) => describeCpuGap(page, id)),
      key: 'cpu',
    },
    memoryColumn(page),
    usageColumn(page, 'Load', ['serverLoad'], extra),
    countColumn(
      'Instances',
      ({ id, reason }) =>
        reason === undefined || reason === 'powered off'
          ? (instanceCounts.get(id) ?? (hasInstances ? [0, 0] : undefined))
          : undefined,
      {
        ...extra,
        help: 'Instances that are running with no service down, out of all instances',
      },
    ),
    countColumn('OSDs', ({ id }) => osdCounts(facts).get(id)),
    usageColumn(page, 'Hottest', ['serverTemperature'], extra),
    usageColumn(page, 'Fans', ['serverFans'], { ...extra, help: 'The fastest fan' }),
    usageColumn(page, 'Power', ['serverPower'], extra),
    rebootNeedColumn(page),
    rebootColumn(page),
  ];
}
