import type { ReceiverKind, ReceiverSettings, Severity } from '../../config/notify.ts';
import type { Secret } from '../../protocols/secret.ts';
import { splitAddress } from '../listen-address.ts';
import type { Receiver } from './receivers.ts';

type Keys = Readonly<Record<string, unknown>>;

export interface IntegrationContext {
  /** The worst severity that the integration gets. */
  readonly severity: Severity;
  /** Base URL of rackwatch. */
  readonly url: string;
  /** The integration of a receiver in the shipped alertmanager.yml. */
  shipped(receiver: string): Keys;
  /** The key that passes a secret. @param minorVersion first Alertmanager 0.x that has the key with `_file` */
  secret(key: string, value: string, minorVersion: number): Keys;
}

/** The name of an integration in Alertmanager, such as `email`, and its settings. */
type Integration = readonly [type: string, keys: Keys];

const title = '{{ template "rackwatch.title" . }}';
const text = '{{ template "rackwatch.page" . }}';
const runbook = '{{ template "rackwatch.runbook" . }}';

const IMPLICIT_TLS_PORT = 465;

const builders: {
  readonly [Kind in ReceiverKind]: (settings: ReceiverSettings[Kind], context: IntegrationContext) => Integration;
} = {
  mail({ from, password_file: password, server, tls, to, user }, { secret, severity, shipped }) {
    const { host, port } = splitAddress(server);
    const isLocal = /^(localhost|127(\.\d+){3}|::1)$/.test(host);
    const keys = {
      ...shipped(severity === 'info' ? 'digest' : 'mail'),
      to: to.join(', '),
      from,
      smarthost: server,
      require_tls: tls ?? !(isLocal || port === IMPLICIT_TLS_PORT),
      ...(password && { auth_username: user, ...secret('auth_password', password.reveal(), 25) }),
    };
    return ['email', keys];
  },
  pagerduty({ routing_key_file: key, url }, { secret, severity, shipped }) {
    // Always resolves, or the incident would stay open.
    const keys = { ...shipped('pager'), ...(url && { url }), severity, send_resolved: true };
    return ['pagerduty', { ...keys, ...secret('routing_key', key.reveal(), 25) }];
  },
  // The webhook of Alertmanager has no templates. Its integration for Discord posts the finished title and text.
  ntfy: ({ token_file: token, url_file: topic }, context) => [
    'discord',
    {
      ...context.secret('webhook_url', ntfyUrl(revealUrl(topic), context), 28),
      ...bearer(token, context),
      title,
      message: text,
    },
  ],
  slack: ({ url_file: url }, { secret }) => [
    'slack',
    // Without `text` in mrkdwn_in, Slack does not read `_` and `*` in names as markup.
    { ...secret('api_url', revealUrl(url), 25), title, title_link: runbook, text, mrkdwn_in: ['fallback'] },
  ],
  telegram: ({ chat_id, token_file: token, url }, { secret }) => [
    'telegram',
    {
      ...secret('bot_token', token.reveal(), 26),
      ...(url && { api_url: url }),
      chat_id,
      parse_mode: '',
      message: `${title}\n\n${text}`,
    },
  ],
  discord: ({ url_file: url }, { secret }) => [
    'discord',
    { ...secret('webhook_url', revealUrl(url), 28), title, message: text },
  ],
  pushover: ({ token_file: token, user_key_file: user }, { secret, severity }) => [
    'pushover',
    {
      ...secret('user_key', user.reveal(), 26),
      ...secret('token', token.reveal(), 26),
      // Priority 2 repeats until the alert is acknowledged.
      priority: severity === 'critical' ? '{{ if eq .Status "firing" }}2{{ else }}0{{ end }}' : '0',
      title,
      message: text,
      url: runbook,
    },
  ],
  webhook: ({ token_file: token, url_file: url }, context) => [
    'webhook',
    { ...context.secret('url', revealUrl(url), 26), ...bearer(token, context) },
  ],
  heartbeat: ({ url_file: url }, { secret }) => [
    'webhook',
    { ...secret('url', revealUrl(url), 26), send_resolved: false },
  ],
};

/** The keys of a receiver of Alertmanager, without its name. @throws if a secret is unreadable or invalid */
export function renderIntegration<Kind extends ReceiverKind>(
  { kind, settings }: Receiver<Kind>,
  context: IntegrationContext,
): Keys {
  const [type, keys] = builders[kind](settings, context);
  return { [`${type}_configs`]: [{ send_resolved: context.severity !== 'info', ...keys }] };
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

/** Makes ntfy take title and text from the JSON. It rejects a text of more than 4096 bytes. */
function ntfyUrl(topic: string, { severity, url }: IntegrationContext): string {
  const address = new URL(topic);
  const parameters = {
    template: 'yes',
    title: '{{(index .embeds 0).title}}',
    message: '{{printf "%.3000s" (index .embeds 0).description}}',
    priority: ntfyPriorities[severity],
    click: `${url}/`,
  };
  for (const [name, value] of Object.entries(parameters))
    if (!address.searchParams.has(name)) address.searchParams.set(name, value);
  return address.href;
}
