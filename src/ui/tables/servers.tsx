import { affectsState, plural } from '../../checks/finding.ts';
import { thingId } from '../../checks/things.ts';
import type { FactsView } from '../../engine/insight.ts';
import { groupBy } from '../../engine/list-at.ts';
import { isRunning, viewCluster } from '../../model/cluster-view.ts';
import { apiHostOf, hostsByMember, membersByName, powerByMember } from '../../model/index-of-members.ts';
import { knownList } from '../../model/known-list.ts';
import { currentLinks } from '../../model/links.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import type { HostFacts } from '../../sources/lxd/facts.ts';
import type { Preflight } from '../../verdict/preflight/preflight.ts';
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
import type { Column } from '../components/table.tsx';
import { naturalKey } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { type Look, lookOf, worstLook } from '../looks.ts';
import { urlOf } from '../urls.ts';

export interface ServerRow {
  /** The name. */
  readonly id: string;
  readonly status: Status;
  readonly reason: string | undefined;
  readonly host: HostFacts | undefined;
}

/** The members, and other machines with a BMC. */
const serverNames = oncePerView((facts): readonly string[] => {
  const withBmc = facts.of(bmcFacts).map(({ facts: { member }, target }) => member || target);
  const names = new Set([...membersByName(facts).keys(), ...hostsByMember(facts).keys(), ...withBmc]);
  return [...names].sort((a, b) => (naturalKey(a) < naturalKey(b) ? -1 : 1));
});

function plainStatus(facts: FactsView, name: string): Status {
  const [member, isPowered] = [membersByName(facts).get(name), powerByMember(facts).get(name)];
  if (isPowered === false) return { look: 'off', word: 'powered off' };
  if (member?.status === 'offline') return { look: 'unknown', word: 'offline' };
  if (member)
    return member.answers ? { look: 'ok', word: member.status } : { look: 'unknown', word: 'does not answer' };
  return isPowered ? { look: 'ok', word: 'powered on' } : { look: 'unknown', word: 'not read' };
}

function statusOf({ facts, findings }: Page, name: string): Status {
  const plain = plainStatus(facts, name);
  const own = findings.filter(({ member, part, state }) => member === name && state !== 'info' && part !== 'instances');
  const isOfServer = ({ thing }: (typeof own)[number]) => thing === thingId('server', name);
  const absence = own.filter(isOfServer);
  if (absence.length > 0 && plain.word !== 'online') return { ...plain, look: worstLook(absence.map(lookOf)) };
  const faults = own.filter((finding) => finding.cause === undefined || isOfServer(finding));
  const active = faults.filter(affectsState);
  if (active.length > 0) return { look: worstLook(active.map(lookOf)), word: plural(active.length, 'fault') };
  return faults.length > 0 ? { look: 'accepted', word: plural(faults.length, 'accepted fault') } : plain;
}

export function serverRows(page: Page): readonly ServerRow[] {
  const hosts = hostsByMember(page.facts);
  return serverNames(page.facts).map((id) => {
    const { look, word } = plainStatus(page.facts, id);
    return { id, status: statusOf(page, id), reason: look === 'ok' ? undefined : word, host: hosts.get(id) };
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
    [...groupBy(all, ({ member }) => member)].map(([member, own]) => [member, [own.filter(works).length, own.length]]),
  );

const instanceCounts = oncePerView((facts) => countBy(viewCluster(facts).instances ?? [], isRunning));
const osdCounts = oncePerView((facts) => countBy(knownList(facts, cephFacts, 'osds') ?? [], ({ up }) => up === true));

export const rebootLooks: Readonly<Record<Preflight['answer'], Look>> = {
  yes: 'ok',
  no: 'degraded',
  unknown: 'unknown',
};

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

export const cpuHelp = 'The CPU time of the instances, or of the whole server if it relays node_exporter';

export function serverColumns(page: Page): readonly Column<ServerRow>[] {
  const { facts, usage } = page;
  const extra = { isExtra: true };
  const hasInstances = viewCluster(facts).instances !== undefined;
  return [
    nameColumn(({ id }) => ({ name: id, url: urlOf('servers', id) })),
    stateColumn(({ status }) => status),
    graphColumn(page, 'CPU', 'serverCpu', { help: cpuHelp }),
    shareColumn('Memory', ({ host, id }) => ({ used: usage.now('serverMemory', id), size: host?.memoryTotalBytes })),
    usageColumn(page, 'Load', ['serverLoad'], extra),
    countColumn(
      'Instances',
      ({ id, reason }) =>
        reason === undefined || reason === 'powered off'
          ? (instanceCounts(facts).get(id) ?? (hasInstances ? [0, 0] : undefined))
          : undefined,
      {
        ...extra,
        help: 'Running instances of all instances',
      },
    ),
    countColumn('OSDs', ({ id }) => osdCounts(facts).get(id)),
    usageColumn(page, 'Hottest', ['serverTemperature'], extra),
    usageColumn(page, 'Fans', ['serverFans'], { ...extra, help: 'The fastest fan' }),
    usageColumn(page, 'Power', ['serverPower'], extra),
    rebootColumn(page),
  ];
}
