import { plural } from '../../checks/framework/finding.ts';
import { sum } from '../../engine/lists.ts';
import { devicesOf, fastestFan, hottestCelsius } from '../../model/hardware/sensors/sensors.ts';
import { hostMemories } from '../../model/members/host-memory.ts';
import { hostSizes, systemDisksOf } from '../../model/members/hosts.ts';
import { formatCount, formatValue, splitValue } from '../../usage/format.ts';
import { type Measure, units, WHOLE } from '../../usage/measures.ts';
import { type Page, usePage } from '../context.ts';
import { countUnmeasured, cpuTitle } from '../tables/servers.tsx';
import { keepRange } from '../urls.ts';
import { Link, Unknown } from './basics.tsx';
import { readLine } from './chart.tsx';
import { sparkline } from './sparkline.tsx';

interface Tile {
  readonly title: string | ((page: Page) => string);
  readonly measure: Measure;
  /** `WHOLE` by default. */
  readonly id?: string;
  readonly url: string;
  /** Follows the unit. */
  readonly suffix?: string;
  /** The second line. */
  readonly describe: (page: Page, value: number) => string;
  /** The value at the top of its graph. */
  readonly limit?: (page: Page) => number | undefined;
  /** The measure whose values it adds up. */
  readonly summand?: Measure;
}

/** The hosts for which a value is known. */
const hostsWith = ({ facts, usage }: Page, measure: Measure) =>
  [...hostSizes(facts).values()].filter(({ member }) => usage.now(measure, member) !== undefined);

function describeOther(page: Page, measure: Measure, describe: (text: string, value: number) => string): string {
  const { current } = readLine(page, [measure, WHOLE]);
  return current === undefined ? '' : describe(formatValue(units[measure], current), current);
}

/** Of the hosts whose used memory is known. */
function memoryOf({ facts }: Page): number {
  const measured = [...hostMemories(facts).values()].filter(({ usedBytes }) => usedBytes !== undefined);
  return sum(measured.map(({ totalBytes }) => totalBytes));
}

/** Names the server. For the only server, it names the device if node_exporter has measured it. */
function describeHottest({ facts, onlyServer, usage }: Page): string {
  const devices = onlyServer === undefined ? [] : devicesOf(facts, onlyServer);
  const highest = hottestCelsius(devices);
  const device = devices.find(({ celsius }) => celsius !== undefined && celsius === highest);
  if (device) return device.kind === 'drive' ? `drive ${device.name}` : device.name;
  return `in ${usage.top('serverTemperature', 1)[0] ?? 'a server'}`;
}

const tiles: readonly Tile[] = [
  {
    title: cpuTitle,
    measure: 'totalCpu',
    summand: 'serverCpu',
    limit: () => 1,
    url: 'servers',
    describe(page, ratio) {
      const cores = sum(hostsWith(page, 'serverCpu').map(({ cpus }) => cpus));
      const unmeasured = countUnmeasured(page);
      if (unmeasured > 0) return `excluding ${plural(unmeasured, 'VM')}`;
      return `${formatValue('cores', ratio * cores)} of ${plural(cores, 'core')}`;
    },
  },
  {
    title: 'Memory',
    measure: 'totalMemory',
    summand: 'serverMemory',
    url: 'servers',
    describe: (page) => {
      const hasCache = [...hostMemories(page.facts).values()].some(({ isUpperBound }) => isUpperBound);
      return `of ${formatValue('bytes', memoryOf(page))}${hasCache ? ', with ZFS cache' : ''}`;
    },
    limit: memoryOf,
  },
  {
    title: 'WAN',
    measure: 'wanReceive',
    suffix: 'in',
    url: 'network',
    describe: (page) => describeOther(page, 'wanSend', (text) => `${text} out`),
  },
  {
    title: 'Ceph used',
    measure: 'osdUsed',
    limit: ({ usage }) => usage.now('osdSize', WHOLE),
    url: 'storage',
    describe: (page) => describeOther(page, 'osdSize', (text) => `of ${text}`),
  },
  {
    title: 'Ceph latency',
    measure: 'osdLatency',
    url: 'storage',
    describe: (page) => describeOther(page, 'osdOperations', (_, rate) => `${formatCount(rate)} IOPS`),
  },
  {
    title: 'Power',
    measure: 'totalPower',
    summand: 'serverPower',
    url: 'servers',
    describe: (_, watts) => `${formatValue('number', (watts * 24) / 1000)} kWh a day`,
  },
  {
    title: 'Hottest sensor',
    measure: 'totalTemperature',
    limit: () => 100,
    url: 'servers?sort=-hottest',
    describe: describeHottest,
  },
];

function describeTile(page: Page, { describe, summand }: Tile, value: number, isPartial: boolean): string {
  if (!isPartial) return describe(page, value);
  if (!summand) return `${describe(page, value)}, incomplete`;
  const known = [...page.usage.ids(summand)].filter((id) => page.usage.now(summand, id) !== undefined);
  return `only ${plural(known.length, 'server')}`;
}

/** The fastest fan, the load and the fullest system disk of the only server. */
function tilesOfServer({ facts, onlyServer: id, usage }: Page): readonly Tile[] {
  if (id === undefined) return [];
  const fan: Tile = {
    title: 'Fastest fan',
    measure: 'serverFans',
    id,
    url: 'servers#sensors',
    describe: () => fastestFan(facts, id)?.name ?? `in ${id}`,
  };
  const load: Tile = {
    title: 'Load',
    measure: 'serverLoad',
    id,
    url: 'servers',
    describe: () => '1-minute average',
  };
  const disks = systemDisksOf(facts, id)
    .toSorted((a, b) => a.availableBytes / a.sizeBytes - b.availableBytes / b.sizeBytes)
    .map(
      ({ availableBytes, fstype, mountpoint, sizeBytes }): Tile => ({
        title: mountpoint === '/' ? 'System disk' : mountpoint,
        measure: 'filesystemUsed',
        id: id + mountpoint,
        url: 'servers#filesystems',
        describe: () =>
          fstype === 'zfs' ? `${formatValue('bytes', availableBytes)} free` : `of ${formatValue('bytes', sizeBytes)}`,
        limit: () => sizeBytes,
      }),
    );
  return [fan, load, ...disks.slice(0, 1)].filter((tile) => usage.now(tile.measure, tile.id ?? WHOLE) !== undefined);
}

/** The main values of the cluster. Those that no source reports are left out. */
export function Tiles() {
  const page = usePage();
  const shown = [...tiles, ...tilesOfServer(page)].flatMap((tile) => {
    const { current, isPartial, traces } = readLine(page, [tile.measure, tile.id ?? WHOLE]);
    if (!traces.some(Boolean)) return [];
    const [number, symbol] = current === undefined ? [] : splitValue(units[tile.measure], current);
    return (
      <Link to={keepRange(page, tile.url)} class="card tile">
        <span class="soft">{typeof tile.title === 'string' ? tile.title : tile.title(page)}</span>
        <strong>
          {number ?? <Unknown reason="currently unknown" />} <small>{symbol && `${symbol} ${tile.suffix ?? ''}`}</small>
        </strong>
        <span class="soft">
          {current === undefined ? 'currently unknown' : describeTile(page, tile, current, isPartial)}
        </span>
        {sparkline(traces, tile.limit?.(page))}
      </Link>
    );
  });
  return shown.length === 0 ? null : <div class="tiles">{shown}</div>;
}
