import { expect } from 'vitest';
import { lxd } from '../../../src/sources/lxd/index.ts';
import { type Page, type Sample, seriesOf } from '../../support/labs/page.ts';
import { type Rackwatch, summarizePage } from '../../support/labs/rackwatch.ts';

/** Families that also change in a healthy cluster, such as roles, operations and warnings. */
const changingFamilies = new Set([
  ...['lxd_cluster_member_role', 'lxd_operations_running', 'lxd_operations_oldest_start_timestamp_seconds'],
  'lxd_warnings',
]);

/** Families of rackwatch; the others are LXD's native metrics. */
const rackwatchFamilies: ReadonlySet<string> = new Set(
  lxd.collectors.flatMap(({ metrics }) => metrics.map(({ name }) => name)),
);

/**
 * LXD exposes disks that a container has used since its start. Series appear with the first read from disk, and
 * disappear after a restart if all data are cached by the host.
 */
const dependsOnUse = (name: string): boolean => name.startsWith('lxd_disk_');

/** Series of LXD that every page of a healthy cluster has. */
export const steadySeries = (page: Page): ReadonlySet<string> => new Set(steadySamples(page).map(seriesOf));

function steadySamples({ samples }: Page): readonly Sample[] {
  return samples.filter(({ name }) => name.startsWith('lxd_') && !changingFamilies.has(name) && !dependsOnUse(name));
}

/** Series about these members or their instances. */
export function seriesOfMembers(page: Page, members: readonly string[]): ReadonlySet<string> {
  const memberByInstance = new Map(
    page.find('lxd_instance_info').map(({ labels }) => [instanceKey(labels), labels.member]),
  );
  const memberSamples = steadySamples(page).filter(({ labels, name }) => {
    const member =
      labels.member ?? (name.startsWith('lxd_instance_') ? memberByInstance.get(instanceKey(labels)) : undefined);
    return member === undefined || members.includes(member);
  });
  return new Set(memberSamples.map(seriesOf));
}

export const instanceKey = ({ name, project }: Readonly<Record<string, string>>): string => `${project}/${name}`;

const parseSeries = (line: string): string => line.slice(0, line.lastIndexOf(' '));

/** Series of a member's native metrics, with the label that rackwatch adds. */
export function nativeSeries(text: string, member: string): ReadonlySet<string> {
  const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  return new Set(lines.map((line) => parseSeries(line).replace(/\}$/, `,member="${member}"}`)));
}

/** The same series on the page of rackwatch. */
export function exposedSeries({ text }: Page, member: string): ReadonlySet<string> {
  const lines = text
    .split('\n')
    .filter((line) => line.startsWith('lxd_filesystem_') || /^lxd_\w+\{.*,type="container",member=/.test(line));
  return new Set(lines.map(parseSeries).filter((series) => series.endsWith(`,member="${member}"}`)));
}

interface Watch {
  readonly what: string;
  /** Condition for every page. */
  readonly always: (page: Page) => void;
  readonly done: (page: Page) => boolean;
  readonly timeoutMs?: number;
}

/** Much less than the 30 s for which LXD itself hangs in some of these tests. */
const TIMEOUT_SECONDS = 5;

/** Repeats scrapes like Prometheus. Each page must arrive in time and match `always`. */
export async function watch(rackwatch: Rackwatch, { what, always, done, timeoutMs = 150_000 }: Watch): Promise<Page> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const page = await rackwatch.scrape({ timeoutSeconds: TIMEOUT_SECONDS });
    always(page);
    if (done(page)) return page;
    if (performance.now() > deadline)
      throw new Error(`waited in vain: ${what}; the last page:\n${summarizePage(page)}`);
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
}

/** All expected series exist, and the data of all targets are recent. */
export function expectComplete(page: Page, expected: ReadonlySet<string>, targets: readonly string[]): void {
  const exposed = steadySeries(page);
  expect([...expected].filter((series) => !exposed.has(series))).toEqual([]);
  for (const target of targets) {
    expect(page.value('rackwatch_snapshot_age_seconds', { source: 'lxd', target }), target).toBeLessThan(45);
  }
}

/**
 * Differences from the initial state: missing series, new series of rackwatch, and other values of states. Ignores new
 * native series.
 */
function findDifferences(page: Page, before: ReadonlySet<string>): readonly string[] {
  const current = steadySeries(page);
  const states = [
    ...page.find('rackwatch_target_up'),
    ...page.find('rackwatch_collector_success'),
    ...page.find('lxd_cluster_member_status', { status: 'online' }),
    ...page.find('lxd_instance_state', { state: 'running' }),
  ];
  return [
    ...[...before].filter((series) => !current.has(series)).map((series) => `gone: ${series}`),
    ...[...current]
      .filter((series) => !before.has(series) && rackwatchFamilies.has(series.replace(/\{.*$/s, '')))
      .map((series) => `new: ${series}`),
    ...states.filter(({ value }) => value !== 1).map((sample) => `not 1: ${seriesOf(sample)}`),
    ...page.find('lxd_warnings', { warning: 'Offline cluster member' }).map(seriesOf),
  ];
}

/** LXD needs some time to clean up after a move or the loss of a member. */
const RECOVERY_MS = 330_000;

/** Repeats scrapes until the initial state is restored. */
export async function watchRecovery(
  rackwatch: Rackwatch,
  before: ReadonlySet<string>,
  always: (page: Page) => void = () => undefined,
): Promise<void> {
  let differences: readonly string[] = [];
  const done = (page: Page) => {
    differences = findDifferences(page, before);
    return differences.length === 0;
  };
  await watch(rackwatch, { what: 'everything is as before', always, done, timeoutMs: RECOVERY_MS }).catch((error) => {
    throw new Error(`still different:\n${differences.slice(0, 30).join('\n')}`, { cause: error });
  });
}
