import { createHmac } from 'node:crypto';
import type { Config } from '../../config/schema.ts';
import type { AlertingProgram } from '../../model/watching/delivery.ts';
import { WebUrl } from '../../protocols/http/web-url.ts';
import { Secret } from '../../protocols/secret.ts';
import { groupsOf } from '../../rules/rule.ts';
import { renderAlertmanager } from './alertmanager.ts';
import { type Digest, hashOf, PART_LENGTH } from './digest.ts';
import { renderPrometheus } from './prometheus.ts';
import { listReceivers, type Receiver } from './receivers.ts';
import { describeSite } from './site.ts';
import { listRuleFiles } from './site-rules.ts';

type Digests = Readonly<Record<AlertingProgram, Digest>>;

/** `serve` compares every 20 s, and rendering the rules takes longer than a scrape. */
const digestsByConfig = new WeakMap<Config, Digests>();

/**
 * The digests of the files that this release writes for a configuration. They are the same in each setup.
 * @param key without it, nobody can test a guessed secret against the digest
 */
export function digestsOf(config: Config, key: string | undefined): Digests {
  const ofFiles = digestsByConfig.get(config) ?? digestFiles(config);
  digestsByConfig.set(config, ofFiles);
  return { ...ofFiles, alertmanager: { ...ofFiles.alertmanager, secrets: key && digestSecrets(config, key) } };
}

function digestFiles(config: Config): Digests {
  const site = describeSite(config);
  const cluster = hashOf(site.cluster);
  // A wrong login stops the scrapes, which is a fault of its own.
  const jobs = renderPrometheus('prometheus.yml', config, site, { rules: [] });
  const receivers = listReceivers(config.notify).map(withPlaceholders);
  const proxy = config.proxy && { ...config.proxy, url_file: config.proxy.url_file && placeholder };
  const { files } = renderAlertmanager(receivers, { ...site, proxy }, { folder: '' });
  const rules = listRuleFiles(config, site).map((file) => ({ name: file.name, groups: groupsOf(file) }));
  return {
    prometheus: { cluster, files: hashOf([jobs, rules]) },
    // The exceptions don't match the placeholders, so they would not show in the files.
    alertmanager: { cluster, files: hashOf(proxy ? [files, proxy.no_proxy] : files) },
  };
}

const placeholder = new Secret(() => 'https://secret.invalid/');

function withPlaceholders(receiver: Receiver): Receiver {
  const settings = { ...receiver.settings };
  for (const [key, value] of Object.entries(settings)) {
    if (value instanceof Secret) Object.assign(settings, { [key]: placeholder });
    if (value instanceof WebUrl) Object.assign(settings, { [key]: new WebUrl(value.href) });
  }
  return { ...receiver, settings };
}

function digestSecrets({ notify, proxy }: Config, key: string): string | undefined {
  const values = listReceivers(notify).flatMap(({ settings }) => Object.values(settings));
  const secrets = [...values, proxy?.url_file].filter((value) => value instanceof Secret || value instanceof WebUrl);
  if (secrets.length === 0) return undefined;
  try {
    const text = JSON.stringify(secrets.map((secret) => secret.reveal()));
    return createHmac('sha256', key).update(text).digest('hex').slice(0, PART_LENGTH);
  } catch {
    // The service need not have access to the secrets of the receivers.
    return undefined;
  }
}
