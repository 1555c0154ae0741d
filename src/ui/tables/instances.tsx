import { hasKnownState, isRunning, viewCluster } from '../../model/cluster-view.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { usableMemory } from '../../model/instances/machines.ts';
import { contains, parsePrefix } from '../../model/routing/prefix.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { isFine } from '../../verdict/incidents/states/looks.ts';
import {
  graphColumn,
  nameColumn,
  type Status,
  serverColumn,
  shareColumn,
  stateColumn,
  usageColumn,
} from '../components/columns.tsx';
import { type Column, Table } from '../components/table.tsx';
import { lastSeen, type Page, projectNote, usePage } from '../context.ts';
import { tableValues } from '../past/range-values.ts';
import { instanceUrl } from '../urls.ts';

export interface InstanceRow {
  /** `PROJECT/NAME` */
  readonly id: string;
  readonly reason: string | undefined;
  readonly instance: InstanceFacts;
}

function reasonOf(instance: InstanceFacts): string | undefined {
  if (!isRunning(instance)) return instance.state === 'unknown' ? undefined : 'not running';
  const hasAgent = instance.reportsAddresses ?? instance.hasMoreAddresses;
  return instance.kind === 'virtual-machine' && !hasAgent ? 'needs an agent' : undefined;
}

/** The usage of its root disk is then that of the block volume. */
export const isStoppedMachine = ({ kind, state }: InstanceFacts): boolean =>
  kind === 'virtual-machine' && state === 'stopped';

export const toInstanceRow = (instance: InstanceFacts): InstanceRow => ({
  id: instanceName(instance),
  reason: reasonOf(instance),
  instance,
});

const byName = (a: InstanceFacts, b: InstanceFacts): number => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);

export const listInstances = ({ facts, records }: Page): readonly InstanceFacts[] =>
  viewCluster(facts).instances ?? records.lastKnown.instances?.items ?? [];

/** The instances with a fault first, then by name. */
export function instanceRows(page: Page, isWanted: (instance: InstanceFacts) => boolean): readonly InstanceRow[] {
  const rows = listInstances(page).filter(isWanted).sort(byName).map(toInstanceRow);
  if (!page.states.hasFaults) return rows;
  const groups = Map.groupBy(rows, ({ instance }) => isFine(page.states.of(instanceThing(instance))));
  return [...(groups.get(false) ?? []), ...(groups.get(true) ?? [])];
}

export function instanceStatus(page: Page, instance: InstanceFacts): Status {
  const { facts, states } = page;
  const thing = instanceThing(instance);
  const look = states.of(thing);
  if (look === 'unknown') return { look, word: lastSeen(page, 'instances') ?? 'unknown' };
  if (instance.isServing && isFine(look)) return { look, word: 'passes its probe' };
  if (!hasKnownState(instance, viewCluster(facts))) return { look, word: 'down' };
  if (isFine(look) || !isRunning(instance)) return { look, word: instance.state };
  return { look, word: states.cutsOf(thing).length > 0 ? 'cut off' : 'has a fault' };
}

export const addressesOfInstance = ({ nics }: InstanceFacts): readonly string[] =>
  nics.flatMap(({ addresses }) => addresses);

/** Whether each word is part of the name, an address or an external route. It joins no text, because there can be thousands. */
export function hasWords(instance: InstanceFacts, words: readonly string[]): boolean {
  const { name, nics, project } = instance;
  const has = (word: string) =>
    (word.includes('/') ? instanceName(instance) : name).toLowerCase().includes(word) ||
    project.toLowerCase().includes(word) ||
    (/^(?![a-f]+$)[\da-f.:/]+$/.test(word) &&
      nics.some(
        ({ addresses, externalRoutes, hwaddr }) =>
          hwaddr?.toLowerCase().includes(word) ||
          addresses.some((one) => one.includes(word)) ||
          externalRoutes.some((route) => route.includes(word) || contains(parsePrefix(route), parsePrefix(word))),
      ));
  return words.every(has);
}

export function instanceColumns(page: Page) {
  const { usage } = page;
  const memory = tableValues(page, 'instanceMemory');
  const extra = { isExtra: true };
  return {
    name: nameColumn<InstanceRow>(({ instance }) => ({
      name: instance.name,
      note: projectNote(page, instance.project),
      url: instanceUrl(instance),
    })),
    state: stateColumn<InstanceRow>(({ instance }) => instanceStatus(page, instance)),
    server: serverColumn<InstanceRow>(({ instance }) => instance.member),
    address: { title: 'Address', kind: 'text', ...extra, value: ({ instance }) => addressesOfInstance(instance)[0] },
    cpu: graphColumn<InstanceRow>(page, 'CPU', 'instanceCpu', {
      help: 'Cores in use. A virtual machine needs an agent to report its CPU and memory.',
    }),
    memory: shareColumn<InstanceRow>(
      'Memory',
      ({ id, instance }) => ({ used: memory.value(id), size: usableMemory(page.facts, instance) }),
      {
        showsBytes: true,
        subtitle: memory.subtitle,
        help: 'Excludes the page cache. The bar shows how much of the limit is used.',
      },
    ),
    disk: shareColumn<InstanceRow>(
      'Disk',
      ({ id, instance }) => ({
        used: usage.now('instanceDiskUsed', id),
        size: usage.now('instanceDiskSize', id),
        isUpperBound: isStoppedMachine(instance),
      }),
      { ...extra, help: 'The root file system' },
    ),
    latency: usageColumn<InstanceRow>(page, 'Disk latency', ['instanceLatency'], extra),
    network: usageColumn<InstanceRow>(page, 'Network', ['instanceReceive', 'instanceSend'], {
      ...extra,
      help: 'In and out',
    }),
  } satisfies Record<string, Column<InstanceRow>>;
}

/** The instances of a server, a pool or a network. */
export function InstancesOf({
  that,
  without,
}: {
  readonly that: (instance: InstanceFacts) => boolean;
  readonly without?: 'server';
}) {
  const page = usePage();
  const columns = Object.entries(instanceColumns(page)).flatMap(([key, column]) => (key === without ? [] : column));
  const rows = instanceRows(page, that);
  return <Table id="instances" title="Instances" rows={rows} columns={columns} pageSize={12} />;
}
