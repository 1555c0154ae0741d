import { parse } from 'yaml';
import { type Severity, severities } from '../../config/notify.ts';
import { describeError } from '../../engine/errors.ts';
import { type IntegrationContext, renderIntegration } from './integrations.ts';
import type { Receiver } from './receivers.ts';
import { generatedNotice, listShipped, readShipped, toYamlFile } from './shipped.ts';
import type { Site } from './site.ts';
import type { GeneratedFile } from './written-files.ts';

interface Route {
  readonly receiver?: string;
  readonly matchers?: readonly string[];
  readonly continue?: boolean;
  readonly routes?: readonly Route[];
}

interface AlertmanagerConfig {
  readonly global: Readonly<Record<string, unknown>>;
  readonly templates: readonly string[];
  readonly route: Route;
  readonly inhibit_rules: readonly object[];
  readonly receivers: readonly ({ readonly name: string } & Readonly<Record<string, unknown>>)[];
}

export interface AlertmanagerTarget {
  /** Folder in which Alertmanager finds the generated files. */
  readonly folder: string;
  /** 25 for Alertmanager 0.25. By default, a version that reads all secrets from files. */
  readonly minorVersion?: number | undefined;
}

/** A receiver of Alertmanager: the part of a `Receiver` that uses one of the shipped routes. */
interface Channel {
  readonly name: string;
  readonly receiver: Receiver;
  /** The receiver of this route in the shipped alertmanager.yml. */
  readonly shippedRoute: string;
  readonly severities: readonly Severity[];
}

const NOBODY = 'nobody';

/** Mail gets critical alerts in the large groups of warnings. All others get them as fast as a pager. */
function listChannels(receiver: Receiver): readonly Channel[] {
  const { kind, name } = receiver;
  if (kind === 'heartbeat') return [{ name, receiver, shippedRoute: 'deadmansswitch', severities: [] }];
  const routes = { critical: kind === 'mail' ? 'mail' : 'pager', warning: 'mail', info: 'digest' };
  const wanted = severities.filter((severity) => receiver.severities.includes(severity));
  return [...new Set(wanted.map((severity) => routes[severity]))].map((shippedRoute) => {
    const routed = wanted.filter((severity) => routes[severity] === shippedRoute);
    return { name: [name, ...routed].join('-'), receiver, shippedRoute, severities: routed };
  });
}

/** Repeats each shipped route for each channel that uses it. Alerts that nobody wants end at the receiver `nobody`. */
function renderRoute({ routes = [], ...root }: Route, channels: readonly Channel[]): Route {
  const copies = routes.flatMap((route): Route[] => {
    const users = channels.filter(({ shippedRoute }) => shippedRoute === route.receiver);
    if (route.receiver === NOBODY) return [route];
    return users.map(({ name, severities }) => ({
      ...route,
      ...(severities.length > 0 && { matchers: [`severity=~"${severities.join('|')}"`] }),
      receiver: name,
      continue: true,
    }));
  });
  const unwanted = severities.filter((severity) => channels.every((channel) => !channel.severities.includes(severity)));
  const rest = unwanted.length > 0 ? [{ matchers: [`severity=~"${unwanted.join('|')}"`], receiver: NOBODY }] : [];
  const fallback = channels.find(({ severities }) => severities.includes('warning'))?.name ?? NOBODY;
  return { ...root, receiver: fallback, routes: [...copies, ...rest] };
}

function renderReceiver(channel: Channel, shipped: AlertmanagerConfig, site: Site, target: AlertmanagerTarget) {
  const secretFiles: GeneratedFile[] = [];
  let hasInlineSecret = false;
  const context: IntegrationContext = {
    severity: channel.severities[0] ?? 'info',
    url: site.url,
    shipped: (name) => shippedIntegration(shipped, name),
    secret(key, value, minorVersion) {
      if (value.trim() === '') throw new Error('a file with a secret is empty');
      if ((target.minorVersion ?? minorVersion) < minorVersion) {
        hasInlineSecret = true;
        return { [key]: value };
      }
      const path = `secrets/${channel.name}.${key}`;
      secretFiles.push({ path, text: value, isSecret: true });
      return { [`${key}_file`]: `${target.folder}/${path}` };
    },
  };
  try {
    const receiver = { name: channel.name, ...renderIntegration(channel.receiver, context) };
    return { receiver, secretFiles, hasInlineSecret };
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
  const rendered = channels.map((channel) => renderReceiver(channel, shipped, site, target));
  const config: AlertmanagerConfig = {
    ...shipped,
    global: Object.fromEntries(Object.entries(shipped.global).filter(([key]) => !key.startsWith('smtp_'))),
    route: renderRoute(shipped.route, channels),
    receivers: [{ name: NOBODY }, ...rendered.map(({ receiver }) => receiver)],
  };
  const hasInlineSecrets = rendered.some(({ hasInlineSecret }) => hasInlineSecret);
  const files: readonly GeneratedFile[] = [
    { path: 'alertmanager.yml', text: toYamlFile(config), isSecret: hasInlineSecrets },
    ...renderTemplates(site),
    ...rendered.flatMap(({ secretFiles }) => secretFiles),
  ];
  return { config, files, hasInlineSecrets };
}

/** The entries for an Alertmanager that also serves others. They only match the alerts of this cluster. */
export function renderAdditions(config: AlertmanagerConfig, { cluster }: Site, { folder }: AlertmanagerTarget): string {
  const rename = ({ receiver, routes, ...keys }: Route): Route => ({
    ...keys,
    ...(receiver && { receiver: `rackwatch-${receiver}` }),
    ...(routes && { routes: routes.map(rename) }),
  });
  const additions = {
    templates: config.templates.map((pattern) => `${folder}/${pattern}`),
    route: { routes: [{ matchers: [`cluster=${JSON.stringify(cluster)}`], ...rename(config.route) }] },
    inhibit_rules: config.inhibit_rules,
    receivers: config.receivers.map(({ name, ...keys }) => ({ name: `rackwatch-${name}`, ...keys })),
  };
  return `# Add these entries to the lists of your own alertmanager.yml, the route as the first one.\n${toYamlFile(additions)}`;
}

/** Without Grafana, the link to the dashboard leads to the page of rackwatch. */
function renderTemplates({ grafanaUrl, url }: Site): readonly GeneratedFile[] {
  const define = (name: string, value: string) => `{{ define "rackwatch.${name}" }}${value}{{ end }}\n`;
  const addresses = [
    `{{/* ${generatedNotice} */}}\n`,
    define('grafana', grafanaUrl ?? url),
    define('runbooks', url),
    ...(grafanaUrl ? [] : [define('alert.dashboard', `${url}/`)]),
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
