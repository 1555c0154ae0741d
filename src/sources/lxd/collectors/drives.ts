import { describeError } from '../../../engine/errors.ts';
import type { CollectInput } from '../../../engine/source.ts';
import { notReadYet } from '../../../protocols/daily-reads.ts';
import type { Resources } from '../../../protocols/lxd/api.ts';
import type { HostDisk } from '../../../protocols/lxd/drives.ts';
import { decodeDisks } from '../../../protocols/lxd/drives.ts';
import type { LxdMember } from '../../../protocols/lxd/member.ts';
import type { LxdConfig } from '../config.ts';
import type { LxdFacts } from '../facts.ts';

/** The response is cached for up to five minutes. */
const decoded = new WeakMap<object, readonly HostDisk[]>();

/** The drives of a member, for the collector `hosts`. */
export function readDrives(
  input: CollectInput<LxdMember, LxdConfig>,
  resources: Resources | undefined,
): Partial<LxdFacts> {
  const list = resources?.storage?.disks;
  if (!Array.isArray(list)) return {};
  const drives = decoded.get(list) ?? decodeDisks(list);
  decoded.set(list, drives);
  return input.config.incusos_smart ? withSmart(input, drives) : { drives };
}

function withSmart({ client, clock, memory }: CollectInput<LxdMember>, drives: readonly HostDisk[]): Partial<LxdFacts> {
  const { cluster, name, osDrives } = client;
  // An added or removed drive causes a new read.
  const key = drives
    .map(({ serial }) => serial)
    .sort()
    .join();
  const query = { target: cluster.isClustered ? name : undefined };
  osDrives.reads.refresh(new Set([key]), clock.monotonic(), async (_, signal) =>
    osDrives.decode(await client.get('/os/1.0/system/storage', signal, query), clock.now(), memory),
  );
  const { error, value } = osDrives.reads.resultOf(key) ?? {};
  if (value && error === undefined) return { drives, osDrives: value };
  const remedy = '`incusos_smart` needs IncusOS, and an identity with write access (can_edit) to the server';
  const unread = error === undefined ? notReadYet : { reason: describeError(error), remedy, isPending: !value };
  return value
    ? { drives, osDrives: value.map((drive) => ({ ...drive, unread })) }
    : { drives: drives.map((drive) => ({ ...drive, unread })) };
}
