import type { Clock } from '../../../engine/clock.ts';
import { codeOf, describeError } from '../../../engine/errors.ts';
import { DAY_MS } from '../../../engine/units.ts';
import type { Cluster } from '../../../protocols/ceph/manager/cluster.ts';
import type { DeviceHealth } from '../../../protocols/ceph-monitor/answers/device-health.ts';
import { decodeDeviceHealth } from '../../../protocols/ceph-monitor/answers/device-health.ts';
import type { MonitorClient } from '../../../protocols/ceph-monitor/client.ts';
import { deviceHealthCommand, remedyForOldKey } from '../../../protocols/ceph-monitor/commands.ts';
import type { DailyResult } from '../../../protocols/daily-reads.ts';
import { DailyReads, notReadYet } from '../../../protocols/daily-reads.ts';
import type { DriveReport, Unread } from '../../../protocols/drive.ts';
import { isDrive, percentToRatio, possibleAtaWear } from '../../../protocols/drive.ts';
import { type JsonObject, textIn } from '../../../protocols/json.ts';
import { KEYRING_REMEDY } from '../facts.ts';
import type { MonitorData } from './reader.ts';

type Answers = Pick<MonitorData['answers'], 'devices' | 'monMetadata' | 'osdMetadata'>;
export type Device = DriveReport & { readonly host: string | undefined };

/** Ceph takes a sample once a day, and rackwatch reads it up to a day later. */
const MAX_SAMPLE_DAYS = 3;

/** Lists the devices of the daemons, with the SMART data that Ceph has stored. */
export class DeviceReader {
  readonly samples = new DailyReads<DeviceHealth>();
  readonly #client: MonitorClient | undefined;
  readonly #user: string;
  readonly #clock: Clock;
  /** Kept while a command fails, because a drive does not recover when its manager stops. */
  #answers: Answers = {};

  /** @param client has its own session, so that a large or hanging answer delays no cycle */
  constructor(client: MonitorClient | undefined, user: string, clock: Clock) {
    this.#client = client;
    this.#user = user;
    this.#clock = clock;
  }

  list(answers: MonitorData['answers'] | undefined, { diskLabels, health }: Cluster): readonly Device[] {
    this.#answers = { ...this.#answers, ...answers };
    const byId = Map.groupBy(listDevices(this.#answers, diskLabels), ({ id }) => id);
    const client = this.#client;
    // The command needs a manager, and hangs in it while reads are paused.
    if (client && answers?.devices && !health.flags.get('pauserd'))
      this.samples.refresh(new Set(byId.keys()), this.#clock.monotonic(), (devid, signal) =>
        client
          .send(deviceHealthCommand, signal, { devid })
          .finally(() => client.switchMonitor('the samples were read'))
          .then(decodeDeviceHealth),
      );
    return [...byId].flatMap(([id, devices]): Device[] => {
      if (devices.length > 1) return devices.map((device) => ({ ...device, unread: sharedId }));
      const result = this.samples.resultOf(id);
      const unread = this.#whyUnread(result);
      // Ceph's own figure for the wear waits for the sample, which may correct it.
      return devices.map((device) => ({ ...device, ...result?.value, wearRatio: result && device.wearRatio, unread }));
    });
  }

  #whyUnread(result: DailyResult<DeviceHealth> | undefined): Unread | undefined {
    if (!this.#client) return { reason: 'only the monitors have the SMART data', remedy: KEYRING_REMEDY };
    if (!result) return notReadYet;
    const { error, value } = result;
    if (codeOf(error) === 'forbidden')
      return {
        reason: describeError(error),
        remedy: remedyForOldKey(this.#user),
      };
    if (value && !value.isAssessed) return failedSmartctl;
    if (this.#clock.now() - (value?.smart?.atMs ?? 0) < MAX_SAMPLE_DAYS * DAY_MS) return undefined;
    if (error === undefined) return noSample;
    const reason = `"${deviceHealthCommand.prefix}" has failed: ${describeError(error)}`;
    return { reason, remedy: 'check the active manager and its pool', isPending: !value };
  }

  async close(): Promise<void> {
    this.samples.close();
    await this.#client?.close();
  }
}

const sharedId: Unread = {
  reason: 'disks of several hosts have the same id in Ceph, which mixes their samples',
  remedy: 'give each virtual disk its own serial number',
};
const failedSmartctl: Unread = {
  reason: 'smartctl has failed or reports no health',
  remedy:
    'install smartmontools 7 and sudo where the daemon runs, and try ceph device query-daemon-health-metrics DAEMON. rackwatch sees the repair after a day or a restart. With MicroCeph or a RAID controller, read the BMC by Redfish',
};
const noSample: Unread = {
  reason: `Ceph has no SMART sample of the last ${MAX_SAMPLE_DAYS} days`,
  remedy: 'run ceph device monitoring on, and ceph device scrape-health-metrics',
};

/** One entry for each host of a device. Replaced disks, which stay listed without daemons, have none. */
function listDevices(
  { devices = [], monMetadata, osdMetadata }: Answers,
  diskLabels: Cluster['diskLabels'],
): readonly Device[] {
  const usesOf = (kind: string, metadata: Answers['osdMetadata']) =>
    [...(metadata?.values() ?? [])].flatMap(({ host, id, labels }) => decodeUses(`${kind}.${id}`, host, labels));
  // The metadata has precedence, because it also has the daemons that are down.
  const described = [
    ...(osdMetadata
      ? usesOf('osd', osdMetadata)
      : diskLabels.flatMap((labels) => decodeUses(labels['ceph_daemon'] ?? '', labels['instance'], labels))),
    ...usesOf('mon', monMetadata),
  ];
  const known = new Set(described.map(({ daemon }) => daemon));
  const others = devices.flatMap(({ daemons, host, id, locations }) =>
    daemons.filter((daemon) => !known.has(daemon)).map((daemon) => ({ daemon, id, host, ...locations[0] })),
  );
  const listed = new Map(devices.map((device) => [device.id, device]));
  const uses = [...described, ...others].filter((use) => isDrive({ ...use, model: use.id }));
  return [...Map.groupBy(uses, ({ host, id }) => `${host} ${id}`).values()].flatMap((same) =>
    same.slice(0, 1).map(({ daemon: _, ...device }) => {
      const { failsByMs, wearRatio } = listed.get(device.id) ?? {};
      const daemons = [...new Set(same.map(({ daemon }) => daemon))];
      // Ceph stores the wear with single precision.
      const percent = wearRatio && Number((100 * wearRatio).toFixed(2));
      const isNvme = device.device?.startsWith('nvme');
      return { ...device, daemons, failsByMs, wearRatio: percentToRatio(isNvme ? percent : possibleAtaWear(percent)) };
    }),
  );
}

/** The metadata has lists such as `sda=ID,sdb=ID`. */
function decodeUses(daemon: string, host: string | undefined, labels: JsonObject) {
  const byDevice = (key: string) =>
    new Map(
      [...(textIn(labels, key) ?? '').matchAll(/(?:^|,)([^,=]+)=([^,]+)/g)].map(([, device, value = '']) => [
        device,
        value,
      ]),
    );
  return [...byDevice('device_ids')].map(([device, id]) => ({
    daemon,
    id,
    host,
    device,
    path: byDevice('device_paths').get(device),
  }));
}
