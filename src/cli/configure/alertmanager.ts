import { parse } from 'yaml';
import { describeError } from '../../engine/errors.ts';
import { formatDigest } from './digest.ts';
import { hasOtherSecret } from './inline-secrets.ts';
import { type IntegrationContext, listVersionNeeds, renderIntegration } from './integrations.ts';
import { listProxyNeeds, type OutboundProxy, readProxy, renderProxy } from './proxy.ts';
import type { Receiver } from './receivers.ts';
import {
  type Channel,
  listChannels,
  NOBODY,
  type Route,
  renderRoute,
  renderTimeIntervals,
  routeTest,
  WEEKLY,
} from './routes.ts';
import { generatedNotice, listShipped, readShipped, toYamlFile } from './shipped.ts';
import type { Site } from './site.ts';
import type { GeneratedFile } from './written-files.ts';

export interface AlertmanagerConfig {
  readonly global: Readonly<Record<string, unknown>>;
  readonly templates: readonly string[];
  readonly route: Route;
  readonly time_intervals?: readonly { readonly name: string }[];
  readonly inhibit_rules: readonly Readonly<Record<'source_matchers' | 'target_matchers', readonly string[]>>[];
  readonly receivers: readonly ({ readonly name: string } & Readonly<Record<string, unknown>>)[];
}

export interface AlertmanagerTarget {
  /** Folder in which Alertmanager finds the generated files. */
  readonly folder: string;
  /** 25 for Alertmanager 0.25. By default, a version that reads all secrets from files. */
  readonly minorVersion?: number | undefined;
  /** Whether `init` can send it a test message for each receiver. */
  readonly hasTestRoutes?: boolean;
  readonly lacksWebInterface?: boolean;
}

interface ReceiverInput {
  readonly shipped: AlertmanagerConfig;
  readonly site: Site;
  readonly target: AlertmanagerTarget;
  readonly proxy: OutboundProxy | undefined;
}

function renderReceiver(channel: Channel, { proxy, shipped, site, target }: ReceiverInput) {
  const secretFiles: GeneratedFile[] = [];
  const inlineSecrets: string[] = [];
  const inlineSecret = (value: string) => {
    inlineSecrets.push(value);
    return value;
  };
  const context: Omit<IntegrationContext, 'proxy'> = {
    severity: channel.severities[0] ?? 'info',
    isReport: channel.shippedRoute === WEEKLY,
    url: site.url,
    shipped: (name) => shippedIntegration(shipped, name),
    inline: (url) => (url.hasSecret ? inlineSecret(url.reveal()) : url.reveal()),
    secret(key, value, minorVersion) {
      if (value.trim() === '') throw new Error('a file with a secret is empty');
      if ((target.minorVersion ?? minorVersion) < minorVersion) return { [key]: inlineSecret(value) };
      const path = `secrets/${channel.name}.${key}`;
      secretFiles.push({ path, text: value, isSecret: true });
      return { [`${key}_file`]: `${target.folder}/${path}` };
    },
  };
  try {
    const withProxy = { ...context, proxy: renderProxy(channel.receiver, proxy, inlineSecret) };
    const receiver = { name: channel.name, ...renderIntegration(channel.receiver, withProxy) };
    return { receiver, secretFiles, inlineSecrets };
  } catch (error) {
    throw new Error(`notify: ${channel.receiver.name}: ${describeError(error)}`);
  }
}

function shippedIntegration({ receivers }: AlertmanagerConfig, receiver: string) {
  const { name: _, ...integrations } = receivers.find(({ name }) => name === receiver) ?? { name: '' };
  const [keys = {}] = Object.values(integrations).flat() as Readonly<Record<string, unknown>>[];
  return Object.fromEntries(Object.entries(keys).filter(([key]) => !key.endsWith('_file')));
}

/** alertmanager.yml with the routes and inhibition rules of the shipped one, its templates and its secrets. */
export function renderAlertmanager(receivers: readonly Receiver[], site: Site, target: AlertmanagerTarget) {
  const shipped = parse(readShipped('alerts/alertmanager.yml')) as AlertmanagerConfig;
  const channels = receivers.flatMap(listChannels);
  const proxy = readProxy(site.proxy);
  const rendered = channels.map((channel) => renderReceiver(channel, { shipped, site, target, proxy }));
  const minorVersion = target.minorVersion ?? Number.POSITIVE_INFINITY;
  const [need] = [...listVersionNeeds(receivers, minorVersion), ...listProxyNeeds(receivers, proxy, minorVersion)];
  if (need) throw new Error(`${need}; this is 0.${minorVersion}`);
  const intervals = receivers.flatMap(renderTimeIntervals);
  const ofDigest = site.digests ? [{ name: formatDigest(site.digests.alertmanager) }] : [];
  const config: AlertmanagerConfig = {
    ...shipped,
    global: Object.fromEntries(Object.entries(shipped.global).filter(([key]) => !key.startsWith('smtp_'))),
    route: renderRoute(shipped.route, channels, target.hasTestRoutes ? receivers.map(routeTest) : []),
    ...(intervals.length > 0 && { time_intervals: intervals }),
    receivers: [{ name: NOBODY }, ...rendered.map(({ receiver }) => receiver), ...ofDigest],
  };
  const inlineSecrets = rendered.flatMap((one) => one.inlineSecrets);
  const hasInlineSecrets = inlineSecrets.length > 0;
  const files: readonly GeneratedFile[] = [
    {
      path: 'alertmanager.yml',
      text: toYamlFile(config),
      isSecret: hasInlineSecrets,
      hasOtherSecret: (edited) => hasOtherSecret(edited, config, inlineSecrets),
    },
    ...renderTemplates(site, target),
    ...rendered.flatMap(({ secretFiles }) => secretFiles),
  ];
  return { config, files, hasInlineSecrets };
}

/** Without Grafana, the link to the dashboard leads to the page of rackwatch. */
function renderTemplates(
  { grafanaUrl, url }: Site,
  { lacksWebInterface }: AlertmanagerTarget,
): readonly GeneratedFile[] {
  const define = (name: string, value: string) => `{{ define "rackwatch.${name}" }}${value}{{ end }}\n`;
  const addresses = [
    `{{/* ${generatedNotice} */}}\n`,
    define('grafana', grafanaUrl ?? url),
    define('runbooks', url),
    ...(grafanaUrl ? [] : [define('alert.dashboard', `${url}/`)]),
    // An empty definition would not replace the shipped one.
    ...(lacksWebInterface ? ['text', 'html'].map((format) => define(`mail.silence.${format}`, '{{ "" }}')) : []),
  ];
  const exampleAddresses = /^\{\{(\/\* Set these .*| define "rackwatch\.(grafana|runbooks)" .*)\}\}\n+/gm;
  return [
    ...listShipped('alerts/templates', '.tmpl').map((name) => ({
      path: `templates/${name}`,
      text: readShipped(`alerts/templates/${name}`).replaceAll(exampleAddresses, ''),
    })),
    // Alertmanager reads templates in the order of the alphabet, and the last definition of a name applies.
    { path: 'templates/your-addresses.tmpl', text: addresses.join('') },
  ];
}
