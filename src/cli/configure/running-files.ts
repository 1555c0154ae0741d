import { dirname, resolve } from 'node:path';
import { loadLinkOptions, localOptions } from '../../config/monitoring-access.ts';
import { LOCAL_PROMETHEUS } from '../../config/notify.ts';
import { type Config, clusterLabelOf } from '../../config/schema.ts';
import { SERVICE_FOLDER } from '../../config/state-location.ts';
import type { AlertmanagerLink } from '../../delivery/alertmanager.ts';
import type { CompareFiles } from '../../delivery/watcher.ts';
import { shellWord } from '../../engine/shell-word.ts';
import type { AlertingProgram, FileState } from '../../model/watching/delivery.ts';
import { readLoadedRules } from '../../protocols/prometheus/rules.ts';
import { findDigests, hashOf, isSameDigest } from './digest.ts';
import { readRecord } from './setup-record.ts';
import { isInImage } from './shipped.ts';
import { digestsOf } from './wanted-digests.ts';

/** Compares the digests in Prometheus and Alertmanager with those that `configure` would write. */
export const compareRunningFiles =
  (file: string): CompareFiles =>
  async (config, link) => {
    const states = await compare(file, config, link).catch(() => undefined);
    return { prometheus: 'unknown', alertmanager: 'unknown', ...states, command: commandFor(resolve(file)) };
  };

/** A container does not know the folder of its host. */
function commandFor(file: string): string {
  if (isInImage) return 'rackwatch configure';
  return dirname(file) === SERVICE_FOLDER
    ? 'sudo rackwatch configure'
    : `rackwatch configure --config ${shellWord(file)}`;
}

type Judge = (program: AlertingProgram, text: string) => FileState;

async function compare(file: string, config: Config, link: AlertmanagerLink | undefined) {
  if (!link && !config.links.prometheus) return undefined;
  const record = readRecord(file);
  const clusters = [clusterLabelOf(config), record?.cluster ?? clusterLabelOf(config)];
  const kept = findDigests(record?.edited.join() ?? '');
  const judge: Judge = (program, text) => {
    const all = findDigests(text);
    const running = all.filter(({ cluster }) => clusters.map(hashOf).includes(cluster));
    if (all.length > 0 && running.length === 0) return 'foreign';
    const wanted = digestsOf(config, record?.key)[program];
    const isKept = kept.some((digest) => isSameDigest(digest, wanted));
    if (all.length === 0) return isKept ? 'unverified' : 'foreign';
    if (record?.incomplete.includes(program)) return 'outdated';
    if (running.some((digest) => isSameDigest(digest, wanted))) return 'current';
    return isKept ? 'unverified' : 'outdated';
  };
  const [alerts = [], status] = await Promise.all([link?.find('Watchdog'), link?.readStatus()]);
  const watchdogs = alerts.filter(({ labels: { cluster } }) => cluster === undefined || clusters.includes(cluster));
  const ofWatchdog = watchdogs.length > 0 ? judge('prometheus', JSON.stringify(watchdogs)) : 'unknown';
  const prometheus = await askPrometheus(config, ofWatchdog, judge);
  if (status === undefined) return { prometheus };
  return { prometheus, alertmanager: judge('alertmanager', status) };
}

/** After a reload, Alertmanager keeps the old Watchdog for over a minute. It may also have that of a second Prometheus. */
async function askPrometheus(config: Config, ofWatchdog: FileState, judge: Judge): Promise<FileState> {
  const { links } = config;
  if (ofWatchdog === 'current' || ofWatchdog === 'foreign') return ofWatchdog;
  let rules =
    links.prometheus && (await readLoadedRules({ url: links.prometheus, ...loadLinkOptions(config, 'prometheus') }));
  if (!rules && ofWatchdog !== 'unknown')
    rules = await readLoadedRules({ url: LOCAL_PROMETHEUS, ...localOptions(config, 'prometheus') });
  if (!rules) return ofWatchdog;
  const watchdogs = rules.filter(({ labels, name }) => name === 'Watchdog' && labels?.['component'] === 'rackwatch');
  if (watchdogs.length === 0) return ofWatchdog;
  return judge('prometheus', JSON.stringify(watchdogs.map(({ annotations }) => annotations)));
}
