import type { ReceiverKind, ReceiverSettings, Severity } from '../../config/notify.ts';
import type { WebUrl } from '../../protocols/http/web-url.ts';
import type { Secret } from '../../protocols/secret.ts';
import { splitAddress } from '../listen-address.ts';
import { integrationOf, type Receiver } from './receivers.ts';
import { WEEKLY } from './routes.ts';

type Keys = Readonly<Record<string, unknown>>;

export interface IntegrationContext {
  /** The worst severity that the integration gets. */
  readonly severity: Severity;
  /** Whether it gets the weekly report instead of alerts. */
  readonly isReport: boolean;
  /** Base URL of rackwatch. */
  readonly url: string;
  /** The keys of `http_config` for the proxy. Undefined if the receiver is contacted directly. */
  readonly proxy: Keys | undefined;
  /** The integration of a receiver in the shipped alertmanager.yml. */
  shipped(receiver: string): Keys;
  /** The key that passes a secret. @param minorVersion first Alertmanager 0.x that has the key with `_file` */
  secret(key: string, value: string, minorVersion: number): Keys;
  /** The whole URL, for a key that no Alertmanager reads from a file. */
  inline(url: WebUrl): string;
}

const title = '{{ template "rackwatch.title" . }}';
const text = '{{ template "rackwatch.page" . }}';
const escaped = (chat: 'slack' | 'discord', name: 'title' | 'page') => `{{ template "rackwatch.${chat}.${name}" . }}`;
const link =
  '{{ with (index .Alerts 0).Annotations.card_url }}{{ . }}{{ else }}{{ template "rackwatch.runbook" . }}{{ end }}';

/** Every Alertmanager starts with TLS on this port. Before 0.31, `require_tls` would demand STARTTLS inside of it. */
const IMPLICIT_TLS_PORT = 465;

const forcesImplicitTls = ({ server, tls }: ReceiverSettings['mail']): boolean =>
  tls === 'implicit' && splitAddress(server).port !== IMPLICIT_TLS_PORT;

/** The receivers that do not work with Alertmanager 0.x of this version, or with every version if it is unknown. */
export const listVersionNeeds = (receivers: readonly Receiver[], minorVersion = 0): readonly string[] =>
  receivers
    .filter(({ settings }) => minorVersion < 31 && 'server' in settings && forcesImplicitTls(settings))
    .map(({ name }) => `notify: ${name}: implicit TLS needs port ${IMPLICIT_TLS_PORT}, or Alertmanager 0.31 or newer`);

const builders: {
  readonly [Kind in ReceiverKind]: (settings: ReceiverSettings[Kind], context: IntegrationContext) => Keys;
} = {
  mail(settings, { isReport, secret, severity, shipped }) {
    const { from, password_file: password, server, tls, to, user } = settings;
    const { host, port } = splitAddress(server);
    const isLocal = /^(localhost|127(\.\d+){3}|::1)$/.test(host);
    return {
      ...shipped(isReport ? WEEKLY : severity === 'info' ? 'digest' : 'mail'),
      to: to.join(', '),
      from,
      smarthost: server,
      require_tls: tls !== 'implicit' && port !== IMPLICIT_TLS_PORT && (tls ?? !isLocal),
      ...(forcesImplicitTls(settings) && { force_implicit_tls: true }),
      ...(password && { auth_username: user, ...secret('auth_password', password.reveal(), 25) }),
    };
  },
  pagerduty({ routing_key_file: key, url }, { inline, secret, severity, shipped }) {
    // Always resolves, or the incident would stay open.
    const keys = { ...shipped('pager'), ...(url && { url: inline(url) }), severity, send_resolved: true };
    return { ...keys, ...secret('routing_key', key.reveal(), 25) };
  },
  ntfy: ({ token_file: token, url_file: topic }, context) => ({
    ...context.secret('webhook_url', ntfyUrl(revealUrl(topic), context), 28),
    ...bearer(token, context),
    title,
    message: text,
  }),
  // A locked phone shows `fallback`. Without `text` in mrkdwn_in, Slack does not read `_` and `*` in names as markup.
  slack: ({ url_file: url }, { secret }) => ({
    ...secret('api_url', revealUrl(url), 25),
    title: escaped('slack', 'title'),
    fallback: escaped('slack', 'title'),
    title_link: link,
    text: escaped('slack', 'page'),
    color: '{{ template "rackwatch.color" . }}',
    mrkdwn_in: ['fallback'],
  }),
  telegram: ({ chat_id, token_file: token, url }, { inline, secret }) => ({
    ...secret('bot_token', token.reveal(), 26),
    ...(url && { api_url: inline(url) }),
    chat_id,
    parse_mode: '',
    message: `${title}\n\n${text}`,
  }),
  discord: ({ url_file: url }, { secret }) => ({
    ...secret('webhook_url', revealUrl(url), 28),
    title: escaped('discord', 'title'),
    message: escaped('discord', 'page'),
  }),
  pushover: ({ token_file: token, user_key_file: user }, { secret, severity }) => ({
    ...secret('user_key', user.reveal(), 26),
    ...secret('token', token.reveal(), 26),
    // Priority 2 repeats until the alert is acknowledged, and -1 makes no sound.
    priority: `{{ if eq .Status "firing" }}${severity === 'critical' ? 2 : 0}{{ else }}-1{{ end }}`,
    title,
    message: text,
    url: link,
  }),
  webhook: ({ token_file: token, url_file: url }, context) => ({
    ...context.secret('url', revealUrl(url), 26),
    ...bearer(token, context),
  }),
  heartbeat: ({ url_file: url }, { secret }) => ({ ...secret('url', revealUrl(url), 26), send_resolved: false }),
};

const report = (format: string) => `{{ template "rackwatch.week.${format}" . }}`;

/** The keys that differ for the weekly report. */
const reportKeys: Partial<Record<ReceiverKind, Keys>> = {
  ntfy: { message: report('page') },
  slack: { text: report('slack'), title_link: report('url'), color: '#3274d9' },
  telegram: { message: `${title}\n\n${report('page')}` },
  discord: { message: report('discord') },
};

/** The keys of a receiver of Alertmanager, without its name. @throws if a secret is unreadable or invalid */
export function renderIntegration<Kind extends ReceiverKind>(
  { kind, settings }: Receiver<Kind>,
  context: IntegrationContext,
): Keys {
  const keys: Record<string, unknown> = {
    ...builders[kind](settings, context),
    ...(context.isReport && reportKeys[kind]),
  };
  if (context.proxy) keys['http_config'] = { ...(keys['http_config'] as Keys | undefined), ...context.proxy };
  return { [`${integrationOf(kind)}_configs`]: [{ send_resolved: context.severity !== 'info', ...keys }] };
}

const destinations: { readonly [Kind in ReceiverKind]: (settings: ReceiverSettings[Kind]) => string | undefined } = {
  mail: () => undefined,
  pagerduty: ({ url }) => url?.href ?? 'https://events.pagerduty.com',
  ntfy: ({ url_file }) => revealUrl(url_file),
  slack: ({ url_file }) => revealUrl(url_file),
  telegram: ({ url }) => url?.href ?? 'https://api.telegram.org',
  discord: ({ url_file }) => revealUrl(url_file),
  pushover: () => 'https://api.pushover.net',
  webhook: ({ url_file }) => revealUrl(url_file),
  heartbeat: ({ url_file }) => revealUrl(url_file),
};

/** The server to which Alertmanager sends its requests. Undefined for email. @throws like `renderIntegration` */
export function destinationOf<Kind extends ReceiverKind>({ kind, settings }: Receiver<Kind>): URL | undefined {
  const url = destinations[kind](settings);
  return url === undefined ? undefined : new URL(new URL(url).origin);
}

const bearer = (token: Secret | undefined, { secret }: IntegrationContext): Keys =>
  token ? { http_config: { authorization: secret('credentials', token.reveal(), 25) } } : {};

export const isWebUrl = (text: string): boolean => /^https?:\/\/\S+$/.test(text) && URL.canParse(text);

/** Encodes braces, because newer versions of Alertmanager evaluate the URL of a webhook as a template. */
function revealUrl(secret: Secret): string {
  const url = secret.reveal().trim();
  if (!isWebUrl(url)) throw new Error('url_file does not contain a URL that starts with https:// or http://');
  return url.replaceAll(/[{}]/g, encodeURIComponent);
}

const ntfyPriorities: Readonly<Record<Severity, string>> = { critical: 'urgent', warning: 'default', info: 'low' };

/** Alertmanager gives a message for Discord this colour if all its alerts have ended. */
const RESOLVED_COLOR = 0x2ecc71;

/** ntfy 2.11 rejects a message with a template as its priority. Only the public server is known to be newer. */
function ntfyPriority({ hostname }: URL, severity: Severity): string {
  const priority = ntfyPriorities[severity];
  if (hostname !== 'ntfy.sh' || priority === 'low') return priority;
  // ntfy reads numbers as floats. Unlike `eq` on the number itself, this cannot fail if the field is missing.
  return `{{if eq (print (index .embeds 0).color) (print ${RESOLVED_COLOR}.0)}}low{{else}}${priority}{{end}}`;
}

/** Makes ntfy take title and text from the JSON. It rejects a text of more than 4096 bytes, and from 2.27 `%.1000s`. */
function ntfyUrl(topic: string, { isReport, severity, url }: IntegrationContext): string {
  const address = new URL(topic);
  const parameters = {
    template: 'yes',
    title: '{{(index .embeds 0).title}}',
    message:
      '{{with (index .embeds 0).description}}{{if le (len .) 4000}}{{.}}{{else}}{{printf "%.999s" .}}{{end}}{{end}}',
    priority: ntfyPriority(address, severity),
    click: `${url}/${isReport ? 'week' : ''}`,
  };
  for (const [name, value] of Object.entries(parameters))
    if (!address.searchParams.has(name)) address.searchParams.set(name, value);
  return address.href;
}
