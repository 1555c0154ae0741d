import { X509Certificate } from 'node:crypto';
import { accessSync, constants } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { describeError } from '../engine/errors.ts';
import { DAY_MS } from '../engine/units.ts';
import { describeInvalidHost } from '../foreign-errors.ts';
import { parseMonitor, readMonHost, splitMonitors } from '../protocols/ceph/monitor/address.ts';
import { readKeyring } from '../protocols/ceph-monitor/key.ts';
import type { FileText } from '../protocols/text-file.ts';
import { faultOfCertificates, faultOfKey, faultOfPair, splitCertificates } from '../protocols/tls/pem.ts';
import { checkWorldReadable, describeFileError, tryReadText } from './configured-file.ts';
import { type FileKind, fileKindOf } from './file-paths.ts';
import type { Problem } from './problems.ts';

export interface Inspection {
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
}

type Report = (severity: keyof Inspection, key: string, message: string) => void;
type Mapping = Readonly<Record<string, unknown>>;

/** Checks the files and environment variables that the configuration names. @param folder base of relative paths */
export function inspectFiles(value: unknown, nowMs: number, folder = '.'): Inspection {
  const inspection = { problems: [] as Problem[], warnings: [] as Problem[] };
  forEachMapping(value, [], (path, mapping) => {
    const report: Report = (severity, key, message) => inspection[severity].push({ path: [...path, key], message });
    for (const [key, text] of Object.entries(mapping)) {
      if (typeof text !== 'string') continue;
      if (fileKindOf(key)) inspectFile(key, resolve(folder, text), nowMs, report);
      if (key === 'env') inspectVariable(text, report);
    }
    inspectKeyPair(mapping, folder, report);
    inspectKeyring(mapping, folder, report);
  });
  return inspection;
}

/** Finds values of `address` that are not a host, such as a URL. */
export function inspectHosts(value: unknown): readonly Problem[] {
  const problems: Problem[] = [];
  forEachMapping(value, [], (path, { address }) => {
    const message = typeof address === 'string' ? describeInvalidHost(address) : undefined;
    if (message !== undefined) problems.push({ path: [...path, 'address'], message });
  });
  return problems;
}

function forEachMapping(
  value: unknown,
  path: readonly string[],
  check: (path: readonly string[], mapping: Mapping) => void,
): void {
  if (typeof value !== 'object' || value === null) return;
  if (!Array.isArray(value)) check(path, value as Mapping);
  for (const [key, child] of Object.entries(value)) forEachMapping(child, [...path, key], check);
}

function inspectVariable(name: string, report: Report): void {
  const value = process.env[name];
  if (value === undefined) report('problems', 'env', `the environment variable ${name} is not set`);
  else if (value === '') report('problems', 'env', `the environment variable ${name} is empty`);
}

function inspectFile(key: string, file: string, nowMs: number, report: Report): void {
  const kind = fileKindOf(key);
  const { fault, text = '' } = kind === 'state' ? checkStateFolder(file) : tryReadText(file);
  const problem = fault ?? findTextProblem(kind, text);
  if (problem !== undefined) {
    report('problems', key, `${file} ${problem}`);
    return;
  }
  if (kind === 'certificate' || kind === 'ca') inspectValidity(key, file, text, nowMs, report);
  if (kind !== 'key' && kind !== 'secret' && kind !== 'keyring') return;
  const isOneLine = kind === 'secret' && key !== 'headers_file';
  for (const warning of [checkWorldReadable(file), isOneLine ? findSecretWarning(text) : undefined])
    if (warning !== undefined) report('warnings', key, `${file} ${warning}`);
}

/** Warns about whitespace that is easy to overlook. It is not removed, because it may be part of the secret. */
function findSecretWarning(text: string): string | undefined {
  const secret = text.replace(/\n\s*$/, '');
  if (secret.includes('\n')) return 'has several lines; the secret includes all of them';
  return secret === secret.trim() ? undefined : 'begins or ends with a space; the secret includes it';
}

function findTextProblem(kind: FileKind | undefined, text: string): string | undefined {
  if (kind === 'certificate' || kind === 'ca' || kind === 'pinned') return faultOfCertificates(text);
  if (kind === 'key') return faultOfKey(text);
  if (text.trim() === '') return 'is empty';
  return kind === 'cephConf' ? findCephConfProblem(text) : undefined;
}

function findCephConfProblem(text: string): string | undefined {
  const monitors = splitMonitors(readMonHost(text) ?? '');
  if (monitors.length === 0) return 'has no mon_host in [global]: list the monitors under monitors:';
  return describeFailure(() => monitors.map(parseMonitor));
}

function describeFailure(attempt: () => unknown): string | undefined {
  try {
    attempt();
    return undefined;
  } catch (error) {
    return `cannot be used: ${describeError(error)}`;
  }
}

function inspectValidity(key: string, file: string, text: string, nowMs: number, report: Report): void {
  const validities = splitCertificates(text).map((pem) => checkValidity(pem, nowMs));
  // In rackwatch's own chain, the first certificate must be valid. In a CA file, one valid certificate is enough.
  const isUnusable =
    fileKindOf(key) === 'certificate' ? validities[0]?.isInvalid : validities.every(({ isInvalid }) => isInvalid);
  const message = validities.find((validity) => validity.message !== undefined)?.message;
  if (message !== undefined) report(isUnusable ? 'problems' : 'warnings', key, `${file} ${message}`);
}

const EXPIRY_WARNING_DAYS = 14;

/** Checks the validity period of a certificate. `message` is absent if there is nothing to report. */
function checkValidity(pem: string, nowMs: number): { readonly isInvalid: boolean; readonly message?: string } {
  const { validFrom, validTo } = new X509Certificate(pem);
  const [fromMs, toMs] = [Date.parse(validFrom), Date.parse(validTo)];
  if (nowMs > toMs) return { isInvalid: true, message: `expired on ${formatDay(toMs)}` };
  if (nowMs < fromMs) return { isInvalid: true, message: `is not valid before ${formatDay(fromMs)}: check the clocks` };
  const days = Math.floor((toMs - nowMs) / DAY_MS);
  if (days >= EXPIRY_WARNING_DAYS) return { isInvalid: false };
  return { isInvalid: false, message: `expires on ${formatDay(toMs)}, in ${days} ${days === 1 ? 'day' : 'days'}` };
}

const formatDay = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

/** Checks that the private key matches the certificate in the same mapping. */
function inspectKeyPair(mapping: Mapping, folder: string, report: Report): void {
  const certificateFile = mapping['certificate'] ?? mapping['cert_file'];
  const keyFile = mapping['key_file'];
  if (typeof certificateFile !== 'string' || typeof keyFile !== 'string') return;
  const keyPath = resolve(folder, keyFile);
  const [certificate, key] = [tryReadText(resolve(folder, certificateFile)), tryReadText(keyPath)];
  if (certificate.fault !== undefined || key.fault !== undefined) return;
  const fault = faultOfPair(certificate.text, key.text);
  if (fault !== undefined) report('problems', 'key_file', `${keyPath} ${fault}`);
}

/** Checks that the keyring has a key for the configured user. */
function inspectKeyring(
  { monitor_keyring: keyring, monitor_user: user = DEFAULT_CEPH_USER }: Mapping,
  folder: string,
  report: Report,
) {
  if (typeof keyring !== 'string' || typeof user !== 'string') return;
  const file = resolve(folder, keyring);
  const { text = '' } = tryReadText(file);
  const fault = text.trim() === '' ? undefined : describeFailure(() => readKeyring(text, user));
  if (fault !== undefined) report('problems', 'monitor_keyring', `${file} ${fault}`);
}

const DEFAULT_CEPH_USER = 'client.rackwatch';

/** The state file may be missing, but its folder must be writable. The returned `text` is only a placeholder. */
export function checkStateFolder(file: string): FileText {
  try {
    // With the slash, a file in place of the folder is reported as such.
    accessSync(`${dirname(file)}/`, constants.W_OK | constants.X_OK);
    return { text: file };
  } catch (error) {
    return { fault: `cannot be written: its folder ${describeFileError(error).replace('be read', 'be written to')}` };
  }
}
