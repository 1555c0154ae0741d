import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Config } from '../../config/schema.ts';
import { renderAdditions, renderAlertmanager } from './alertmanager.ts';
import { renderCompose } from './compose.ts';
import { renderGrafana } from './grafana.ts';
import { renderPrometheus, renderRules } from './prometheus.ts';
import { listReceivers } from './receivers.ts';
import { packageFolder } from './shipped.ts';
import { describeSite } from './site.ts';
import { type Outcomes, writeFiles } from './written-files.ts';

const CHECKSUM_FILE = '.checksums.json';
const SET_GROUP_ID = 0o2000;

/** Where the containers mount `alerts/`, and where the manual copies it to. */
export const ALERTMANAGER_FOLDER = '/etc/alertmanager';
export const ADDITIONS_FILE = 'alertmanager-additions.yml';

/** Whether the folder has an `alerts/` that `configure` has not written, such as that of an earlier release. */
export const hasForeignAlerts = (folder: string): boolean =>
  existsSync(join(folder, 'alerts')) && !existsSync(join(folder, CHECKSUM_FILE));

/** Writes `alerts/`, `dashboards/` and `compose.yaml` next to the configuration. */
export function configureFolder(configFile: string, config: Config): Outcomes {
  const file = resolve(configFile);
  const folder = dirname(file);
  if (realpathSync(folder) === realpathSync(packageFolder))
    throw new Error(`${folder} has the shipped alerts/ and dashboards/: move ${configFile} to a folder of its own`);
  const site = describeSite(config);
  const group = chooseGroup(folder);
  const target = { folder: ALERTMANAGER_FOLDER };
  const alertmanager = renderAlertmanager(listReceivers(config.notify), site, target);
  const alertFiles = [
    ...['prometheus.yml', 'prometheus-ha.yml'].map((name) => renderPrometheus(name, config, site)),
    ...renderRules(config, site),
    ...alertmanager.files,
    { path: ADDITIONS_FILE, text: renderAdditions(alertmanager.config, site, target) },
  ];
  const files = [
    ...alertFiles.map((alertFile) => ({ ...alertFile, path: `alerts/${alertFile.path}` })),
    ...renderGrafana(site),
    renderCompose({ file, config, site, group }),
  ];
  return writeFiles(files, { folder, checksumFile: CHECKSUM_FILE, group });
}

/** The group of the folder, so that the result is the same with and without sudo, unless this user cannot assign it. */
function chooseGroup(folder: string): number {
  const { gid, mode } = statSync(folder);
  const isInherited = (mode & SET_GROUP_ID) !== 0;
  return isInherited || process.getuid?.() === 0 || process.getgroups?.().includes(gid)
    ? gid
    : (process.getegid?.() ?? gid);
}
