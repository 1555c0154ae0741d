import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { expressionsOf } from '../../checks/framework/alert-inputs.ts';
import { RANK } from '../../checks/framework/recordings.ts';
import { faults } from '../../checks/index.ts';
import type { Config } from '../../config/schema.ts';
import { loadWebConfig } from '../../http/web-config.ts';
import { renderRules } from '../../rules/render.ts';
import { ruleSettingsOf } from '../alerts/rule-settings.ts';

/** The metrics of other exporters that have the names of ours, or that a rule reads on purpose. */
const exporters: Readonly<Record<string, RegExp>> = {
  node_exporter: /\bnode_/,
  'an exporter of HAProxy': /\bhaproxy_(up|backend|frontend|process)/,
  frr_exporter: /\bfrr_(bgp_peer_(state|message)|bfd_peer_state|vrrp_(state_tr|adv)|rpki)/,
  unbound_exporter: /\bunbound_/,
  nsd_exporter: /\bnsd_up/,
  snmp_exporter: /\b(ifOperStatus|ifOutDiscards|dot3|cisco|csw|cErr)/,
  'the metrics of LXD or Incus': /\blxd_(memory|filesystem|warnings)/,
};

interface Installation {
  readonly configFile: string | undefined;
  /** Whether Prometheus and Alertmanager also serve others. */
  readonly isShared?: boolean;
  /** Whether Prometheus only has the jobs that rackwatch has written. */
  readonly hasOnlyOwnJobs: boolean;
}

/**
 * What the owner should know about an upgrade. Empty unless the rules in the folder are of release 0.6 or older.
 * @param folder the one with `rules/`, before it is written
 */
export function describeUpgrade(folder: string, config: Config, installation: Installation): readonly string[] {
  const { configFile, hasOnlyOwnJobs, isShared = false } = installation;
  const file = join(folder, 'rules/rackwatch.yml');
  if (!existsSync(file) || readFileSync(file, 'utf8').includes(RANK)) return [];
  return [
    ...(hasOnlyOwnJobs ? [] : describeDroppedAlerts(config, isShared)),
    ...(isShared ? ['! The job and the entries below replace those that you have added for the earlier release.'] : []),
    'rules/recording.yml keeps older recording rules. If nothing of yours reads them, delete it and run this command again.',
    ...(configFile && couldHaveButtons(configFile, config)
      ? [
          `For buttons that accept a fault in the web UI, add accept_by_http: true to ${configFile} and run this command again.`,
        ]
      : []),
  ];
}

/** Reads the file, because `config` does not tell the default from an owner who has switched the buttons off. */
function couldHaveButtons(configFile: string, { web_config_file: webConfig }: Config): boolean {
  if (webConfig === undefined) return false;
  try {
    return (
      loadWebConfig(webConfig).users.size > 0 && !parseDocument(readFileSync(configFile, 'utf8')).has('accept_by_http')
    );
  } catch {
    // This user may lack access to the TLS key, and a hint must not stop the upgrade.
    return false;
  }
}

function describeDroppedAlerts(config: Config, isShared: boolean): readonly string[] {
  const written = new Set(renderRules(ruleSettingsOf(config)).map(({ alert }) => alert));
  const released = faults.filter(({ name }) => name !== 'RackwatchLabelConflict');
  const lines = [
    '! These alerts no longer fire for the series of your other exporters. If you rely on that, see "What behaves differently in 0.7" in docs/upgrading.md:',
  ];
  for (const [exporter, pattern] of Object.entries(exporters)) {
    const readers = released.filter((fault) => pattern.test(expressionsOf(fault).join('\n')));
    const kept = readers.filter(({ alert, name }) => alert.expr && written.has(name)).map(({ name }) => name);
    const dropped = readers.map(({ name }) => name).filter((name) => !kept.includes(name));
    if (dropped.length > 0) lines.push(`  ${exporter}: ${dropped.join(', ')}`);
    if (isShared && kept.length > 0) lines.push(`  ${exporter}, without the label cluster below: ${kept.join(', ')}`);
  }
  return lines;
}
