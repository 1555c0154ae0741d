import * as z from 'zod';
import { hasValidPort, invalidPortMessage } from './port.ts';
import { quietHours } from './quiet-hours.ts';
import { secretFile } from './secret.ts';
import { webUrl } from './web-url.ts';

export const severities = ['critical', 'warning', 'info'] as const;
export type Severity = (typeof severities)[number];

/** Has no braces, because Alertmanager evaluates mail addresses as templates. */
const mailAddress = z.string().regex(/^[^\s@{}<>,"]+@[^\s@{}<>,"]+$/, 'not a mail address such as ops@example.net');

const mail = z
  .strictObject({
    to: z.array(mailAddress).min(1).describe('Recipients.'),
    from: mailAddress.describe('Sender.'),
    server: z
      .string()
      .regex(/^(\[[0-9a-fA-F:.]+\]|[\w.-]+):\d{1,5}$/, 'not an address: use HOST:PORT')
      .refine(hasValidPort, invalidPortMessage)
      .describe('Mail server: `mail.example.net:587`.'),
    user: z.string().min(1).optional().describe('User name at the mail server.'),
    password_file: secretFile().optional().describe('File with the password of this user.'),
    tls: z
      .union([z.boolean(), z.literal('implicit')], { error: 'not one of true, false, implicit' })
      .optional()
      .describe(
        'Require STARTTLS. By default it is required, except on this host. Port 465 always starts with TLS; `implicit` does that on another port, from Alertmanager 0.31.',
      ),
  })
  .refine(({ password_file, user }) => (user === undefined) === (password_file === undefined), {
    message: 'user and password_file belong together',
    path: ['user'],
  });

const urlFile = (what: string) => secretFile().describe(`File with the URL ${what}.`);

const receiverKeys = {
  mail: mail.describe('Mail.'),
  pagerduty: z
    .strictObject({
      routing_key_file: secretFile().describe('File with the key of an integration of the type Events API v2.'),
      url: webUrl()
        .optional()
        .describe('Events API, if not that of the USA: https://events.eu.pagerduty.com/v2/enqueue.'),
    })
    .describe('PagerDuty.'),
  ntfy: z
    .strictObject({
      url_file: urlFile('of the topic: https://ntfy.sh/TOPIC'),
      token_file: secretFile().optional().describe('File with an access token, if the topic needs one.'),
    })
    .describe('ntfy, from server version 2.10.'),
  slack: z.strictObject({ url_file: urlFile('of an incoming webhook') }).describe('Slack or Mattermost.'),
  telegram: z
    .strictObject({
      token_file: secretFile().describe('File with the token of the bot, from @BotFather.'),
      chat_id: z.int().describe('Number of the chat, from the API method getUpdates.'),
      url: webUrl().optional().describe('Address of your own Bot API server.'),
    })
    .describe('Telegram.'),
  discord: z.strictObject({ url_file: urlFile('of the webhook of a channel') }).describe('Discord.'),
  pushover: z
    .strictObject({
      user_key_file: secretFile().describe('File with the key of the user or group.'),
      token_file: secretFile().describe('File with the token of the application.'),
    })
    .describe('Pushover.'),
  webhook: z
    .strictObject({
      url_file: urlFile('that receives the requests'),
      token_file: secretFile().optional().describe('File with a bearer token.'),
    })
    .describe('Any receiver of the JSON of Alertmanager.'),
  heartbeat: z
    .strictObject({ url_file: urlFile('to request every minute') })
    .describe('A service such as healthchecks.io, which notifies you when the requests stop. It gets no alerts.'),
};

export type ReceiverKind = keyof typeof receiverKeys;
export type ReceiverSettings = { readonly [Kind in ReceiverKind]: z.output<(typeof receiverKeys)[Kind]> };
export const receiverKinds = Object.keys(receiverKeys) as readonly ReceiverKind[];

/** These wake people up. */
export const pagers: readonly ReceiverKind[] = ['pagerduty', 'pushover'];

export const notifyEntry = z
  .strictObject(receiverKeys)
  .partial()
  .extend({
    severities: z
      .array(z.enum(severities))
      .min(1)
      .optional()
      .describe(
        'Severities that this receiver gets. By default, critical and warning; mail also gets info. PagerDuty and Pushover only get warnings if no other receiver does.',
      ),
    projects: z
      .array(z.string().min(1))
      .min(1)
      .optional()
      .describe(
        'Only send the alerts about the instances and services of these projects, and the outages that began there. By default, a receiver gets everything.',
      ),
    quiet_hours: quietHours.optional(),
    weekly_report: z
      .boolean()
      .optional()
      .describe('Also send the report of the last week to this receiver, on Monday at 07:00. Not for pagers.'),
  })
  .refine(
    (entry) => receiverKinds.filter((kind) => entry[kind] !== undefined).length === 1,
    `needs exactly one of ${receiverKinds.join(', ')}`,
  )
  .refine(({ heartbeat, severities }) => !(heartbeat && severities), {
    message: 'a heartbeat gets no alerts',
    path: ['severities'],
  })
  .refine(({ heartbeat, projects, weekly_report }) => !(projects && (heartbeat || weekly_report)), {
    message: 'a heartbeat and the weekly report are about the whole cluster',
    path: ['projects'],
  })
  .refine(({ heartbeat, quiet_hours }) => !(heartbeat && quiet_hours), {
    message: 'a heartbeat must not pause',
    path: ['quiet_hours'],
  })
  .refine((entry) => !(entry.weekly_report && (entry.heartbeat || pagers.some((kind) => entry[kind]))), {
    message: 'a pager or a heartbeat gets no weekly report',
    path: ['weekly_report'],
  });

export type NotifyEntry = z.output<typeof notifyEntry>;

export const wantsWeeklyReport = (entries: readonly NotifyEntry[]): boolean =>
  entries.some((entry) => entry.weekly_report);

/** The key `notify:` of the configuration. */
export const notifyConfig = z
  .array(notifyEntry)
  .default([])
  .describe(
    'Receivers of notifications, one per entry: `- ntfy: { url_file: secrets/ntfy.url }`. `rackwatch configure` writes the configuration of Alertmanager from this list, and Alertmanager sends the messages.',
  );

/** Where the setups of `configure` listen. */
export const LOCAL_PROMETHEUS = 'http://127.0.0.1:9090';
export const LOCAL_ALERTMANAGER = 'http://127.0.0.1:9093';
