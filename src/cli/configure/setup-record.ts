import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';
import * as z from 'zod';
import { readJsonFile, tryReadText } from '../../config/configured-file.ts';
import { type Config, clusterLabelOf } from '../../config/schema.ts';
import { alertingPrograms } from '../../model/watching/delivery.ts';
import { replaceFile } from '../replace-file.ts';
import { formatDigest } from './digest.ts';
import { describeSite, type Site } from './site.ts';
import { digestsOf } from './wanted-digests.ts';
import { chooseGroup, type Outcome, type Outcomes } from './written-files.ts';

const recordSchema = z.object({
  version: z.literal(1),
  /** Of the digest of the secrets. */
  key: z.string().min(32),
  /** The label in the written files, by which they are recognised after a change of `links.cluster`. */
  cluster: z.string(),
  /** The digests that no program can show, because the operator keeps an edited file without them. */
  edited: z.array(z.string()),
  /** The programs that show the new digest, although another edited file lacks a change. */
  incomplete: z.array(z.enum(alertingPrograms)),
  /** Whether the packages of Debian are in use. The files in the folder then do not count. */
  isDebian: z.boolean(),
  /** The digest of Alertmanager's files when all receivers last accepted a test notification. */
  tested: z.string().optional(),
});

/** What `configure` leaves beside the configuration for `serve` and `doctor`. */
export type SetupRecord = Readonly<z.output<typeof recordSchema>>;

const recordFileOf = (configFile: string): string => join(dirname(configFile), '.setup.v1.json');

export const readRecord = (configFile: string): SetupRecord | undefined =>
  readJsonFile(recordFileOf(configFile), recordSchema);

/** `--for debian` also works with a configuration in a read-only folder. @returns undefined in that case */
function saveRecord(configFile: string, record: SetupRecord): SetupRecord | undefined {
  const [file, text] = [recordFileOf(configFile), `${JSON.stringify(record, null, 2)}\n`];
  if (tryReadText(file).text === text) return record;
  try {
    replaceFile(file, text, 0o640, chooseGroup(dirname(file)));
    return record;
  } catch {
    return undefined;
  }
}

/** The site with its digests. Creates the key if there is none. */
export function prepareSite(config: Config, configFile: string | undefined, isDryRun = false): Site {
  const site = describeSite(config);
  const first = {
    version: 1 as const,
    key: randomBytes(32).toString('hex'),
    cluster: site.cluster,
    edited: [],
    incomplete: [],
    isDebian: false,
  };
  const record =
    configFile === undefined
      ? undefined
      : (readRecord(configFile) ?? (isDryRun ? first : saveRecord(configFile, first)));
  return { ...site, digests: digestsOf(config, record?.key) };
}

const filesOf = {
  prometheus: {
    withDigest: /\/rules\/rackwatch\.yml$/,
    others: /\/(rules\/(?!rackwatch\.yml)|prometheus\.yml$)/,
  },
  alertmanager: { withDigest: /\/alertmanager\.yml$/, others: /\/(templates\/|secrets\/)/ },
};

export function recordOutcomes(config: Config, configFile: string, outcomes: Outcomes, isDebian = false): void {
  const record = readRecord(configFile);
  if (!record || (record.isDebian && !isDebian)) return;
  const digests = digestsOf(config, record.key);
  const has = (pattern: RegExp, ...wanted: readonly Outcome[]) =>
    [...outcomes].some(([path, outcome]) => pattern.test(path) && wanted.includes(outcome));
  const edited = alertingPrograms
    .filter((program) => has(filesOf[program].withDigest, 'unverified'))
    .map((program) => formatDigest(digests[program]));
  const incomplete = alertingPrograms.filter(
    (program) => has(filesOf[program].others, 'conflict', 'unused') || has(filesOf[program].withDigest, 'stale'),
  );
  saveRecord(configFile, { ...record, cluster: clusterLabelOf(config), edited, incomplete, isDebian });
}

/** For a configuration whose packages were removed, or set up from another file. */
export function forgetDebian(configFile: string): void {
  const record = readRecord(configFile);
  if (record?.isDebian) saveRecord(configFile, { ...record, isDebian: false });
}

const digestOfReceivers = (config: Config, { key }: SetupRecord) => formatDigest(digestsOf(config, key).alertmanager);

export function areReceiversTested(config: Config, configFile: string): boolean {
  const record = readRecord(configFile);
  return record !== undefined && record.tested === digestOfReceivers(config, record);
}

export function recordTest(config: Config, configFile: string): void {
  const record = readRecord(configFile);
  if (record) saveRecord(configFile, { ...record, tested: digestOfReceivers(config, record) });
}
