import { instanceId } from '../../checks/ids.ts';
import { thingId } from '../../checks/things.ts';
import { hasKnownState, isRunning, viewCluster } from '../../model/cluster-view.ts';
import { instanceName } from '../../model/index-of-instances.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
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
import { type Page, usePage } from '../context.ts';
import { isFine } from '../looks.ts';
import { instanceUrl } from '../urls.ts';

export interface InstanceRow {
  /** `PROJECT/NAME` */
  readonly id: string;
  readonly reason: string | undefined;
  readonly instance: InstanceFacts;
}

export const toInstanceRow = (instance: InstanceFacts): InstanceRow => ({
  id: instanceName(instance),
  reason: isRunning(instance) ? undefined : 'not running',
  instance,
});

const rowsByList = new WeakMap<readonly InstanceFacts[], readonly InstanceRow[]>();

/** Sorted by name. */
export function instanceRows({ facts }: Page): readonly InstanceRow[] {
  const { instances = [] } = viewCluster(facts);
  const rows =
    rowsByList.get(instances) ??
    instances
      .map(toInstanceRow)
      .sort(({ instance: a }, { instance: b }) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
  rowsByList.set(instances, rows);
  return rows;
}

export function instanceStatus({ facts, lookOf }: Page, instance: InstanceFacts): Status {
  const list = thingId('target', facts.of(lxdFacts)[0]?.source ?? lxdFacts.source, 'instances');
  const look = lookOf(instanceId(instance), list);
  if (look === 'unknown') return { look, word: 'unknown' };
  if (!hasKnownState(instance, viewCluster(facts)))
    return look === 'ok' ? { look: 'unknown', word: 'unknown' } : { look, word: 'down' };
  if (isRunning(instance)) return { look, word: isFine(look) ? instance.state : 'has a fault' };
  return { look: look === 'ok' ? 'off' : look, word: instance.state };
}

export const addressesOfInstance = ({ nics }: InstanceFacts): readonly string[] =>
  nics.flatMap(({ addresses }) => addresses);

export function textOfInstance({ id, instance }: InstanceRow): string {
  let text = `${id} ${instance.member} ${instance.state}`;
  for (const { addresses, hwaddr = '' } of instance.nics) text += ` ${addresses.join(' ')} ${hwaddr}`;
  return text;
}

export function instanceColumns(page: Page) {
  const { usage } = page;
  const extra = { isExtra: true };
  return {
    name: nameColumn<InstanceRow>(({ instance }) => ({
      name: instance.name,
      note: instance.project,
      url: instanceUrl(instance),
    })),
    state: stateColumn<InstanceRow>(({ instance }) => instanceStatus(page, instance)),
    server: serverColumn<InstanceRow>(({ instance }) => instance.member),
    address: { title: 'Address', kind: 'text', ...extra, value: ({ instance }) => addressesOfInstance(instance)[0] },
    cpu: graphColumn<InstanceRow>(page, 'CPU', 'instanceCpu', { help: 'Busy cores' }),
    memory: shareColumn<InstanceRow>(
      'Memory',
      ({ id, instance }) => ({ used: usage.now('instanceMemory', id), size: instance.memoryLimitBytes }),
      { showsBytes: true, help: 'Without the page cache. The bar is the share of the limit.' },
    ),
    disk: shareColumn<InstanceRow>(
      'Disk',
      ({ id }) => ({ used: usage.now('instanceDiskUsed', id), size: usage.now('instanceDiskSize', id) }),
      { ...extra, help: 'The root file system' },
    ),
    latency: usageColumn<InstanceRow>(page, 'Disk latency', ['instanceLatency'], extra),
    network: usageColumn<InstanceRow>(page, 'Network', ['instanceReceive', 'instanceSend'], {
      ...extra,
      help: 'In and out',
    }),
  } satisfies Record<string, Column<InstanceRow>>;
}

/** Puts the instances with a fault first. */
export function faultyFirst({ findings }: Page, rows: readonly InstanceRow[]): readonly InstanceRow[] {
  const faulty = new Set(
    findings.flatMap(({ name, state, thing }) => (thing.startsWith('instance.') && state !== 'info' ? name : [])),
  );
  if (faulty.size === 0) return rows;
  return [...rows.filter(({ id }) => faulty.has(id)), ...rows.filter(({ id }) => !faulty.has(id))];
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
  const rows = faultyFirst(
    page,
    instanceRows(page).filter(({ instance }) => that(instance)),
  );
  return <Table id="instances" title="Instances" rows={rows} columns={columns} />;
}
