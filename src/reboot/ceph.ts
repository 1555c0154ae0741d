import * as z from 'zod';
import type { IdentityResponse } from '../http/responses/preflight.ts';
import { describeExit, Failure, failWith, parseJson, SHORT_MS } from './attempts.ts';
import type { Host } from './host.ts';
import type { Run } from './run.ts';

const osdMapSchema = z.object({
  fsid: z.string(),
  flags: z.string(),
  osds: z.array(z.object({ osd: z.number(), up: z.number(), public_addr: z.string() })),
});
const metadataSchema = z.array(z.object({ id: z.number(), hostname: z.string().optional() }));

async function osdCommand(host: Host, ...args: readonly string[]): Promise<string> {
  const exit = await host.run(['ceph', 'osd', ...args], SHORT_MS);
  if (exit.status !== 0) throw new Failure(`ceph osd ${args.join(' ')}: ${describeExit(exit)}`);
  return exit.stdout;
}

const read = async <T>(host: Host, name: string, schema: z.ZodType<T>) =>
  parseJson(schema, await osdCommand(host, name, '--format=json'), `ceph osd ${name}`);

/** Reads the Ceph of the command `ceph`. @throws unless it is the one that rackwatch watches */
export async function readWatchedCeph(host: Host, { cephFsid, osds: watched }: IdentityResponse) {
  if (cephFsid === undefined && watched.length === 0)
    throw new Failure('rackwatch watches no Ceph. Configure the source ceph, or use --no-ceph');
  const { flags, fsid, osds } = await read(host, 'dump', osdMapSchema).catch(failWith('cannot read the flags of Ceph'));
  const mismatch = 'rackwatch watches another Ceph than the command ceph would change';
  if (cephFsid === undefined) {
    const hosts = new Map((await read(host, 'metadata', metadataSchema)).map(({ hostname, id }) => [id, hostname]));
    const upOsds = osds.filter(({ up }) => up === 1);
    if (upOsds.length === 0) throw new Failure(`${mismatch}, in which no OSD is up`);
    for (const { osd, public_addr: endpoint } of upOsds) {
      const address = endpoint.replace(/^\[?(.*?)\]?:\d+\/\d+$/, '$1');
      const seen = watched.find(({ id }) => id === osd);
      if (!seen?.host || seen.host !== hosts.get(osd) || (seen.address ?? address) !== address)
        throw new Failure(`${mismatch}: it sees no osd.${osd} on ${hosts.get(osd)} (${address})`);
    }
  } else if (cephFsid !== fsid) throw new Failure(`${mismatch}: its fsid is ${cephFsid}, not ${fsid}`);
  return { fsid, hasNoout: flags.split(',').includes('noout') };
}

const FOREIGN_NOOUT = 'noout was set before, and stays set';

/** Keeps Ceph from moving the data of a member that is away for more than ten minutes. */
export async function setNoout({ host, lock, notes, options, output, record }: Run, identity: IdentityResponse) {
  if (options['no-ceph']) return;
  const { fsid, hasNoout } = await readWatchedCeph(host, identity);
  if (hasNoout) {
    if (record.changes.noout === undefined) notes.add(FOREIGN_NOOUT);
    return;
  }
  notes.delete(FOREIGN_NOOUT);
  await lock.verify();
  record.update({ noout: fsid });
  await record.store();
  output.info('setting noout');
  await osdCommand(host, 'set', 'noout');
}

export async function unsetOwnNoout({ host, output, record }: Run): Promise<void> {
  const { noout } = record.changes;
  if (noout === undefined) return;
  const { fsid } = await read(host, 'dump', osdMapSchema);
  if (fsid !== noout)
    throw new Failure(`noout was set in the Ceph ${noout}, but the command ceph would change ${fsid}`);
  output.info('unsetting noout');
  await osdCommand(host, 'unset', 'noout');
  record.update({ noout: undefined });
}
