import { dirname, resolve } from 'node:path';
import { describeIssue, suggest } from '../../config/messages.ts';
import { notifyEntry, type ReceiverKind, receiverKinds } from '../../config/notify.ts';
import type { Config } from '../../config/schema.ts';
import { isWebUrl } from '../configure/integrations.ts';
import { saveSecret } from './files.ts';
import { addLogin, offerLogin } from './login.ts';
import type { Lookups } from './lookups.ts';
import { askForOwnAddress, useAddress } from './own-address.ts';
import type { Prompt } from './prompt.ts';
import type { Settings } from './render.ts';

type Answers = Readonly<Record<string, unknown>>;

/** Saves a secret, and returns the value for its key in the configuration. */
type SaveSecret = (name: string, value: string) => string;

const askUrl = (question: string) => async (prompt: Prompt) => ({ url_file: await prompt.askSecret(question) });

/** The questions for each kind of receiver. The value of a key that ends in `_file` is still the secret itself. */
const questions: Readonly<Record<ReceiverKind, (prompt: Prompt) => Promise<Answers>>> = {
  async mail(prompt) {
    const to = (await prompt.ask('  Recipients', '')).split(/[\s,]+/).filter(Boolean);
    const from = await prompt.ask('  Sender', to[0] ?? '');
    const server = await prompt.ask('  Mail server', 'localhost:25');
    const user = await prompt.ask('  User name, if the mail server needs one', '');
    const login = user !== '' && { user, password_file: await prompt.askSecret('  Password') };
    return { to, from, server: /:\d+$/.test(server) ? server : `${server}:587`, ...login };
  },
  pagerduty: async (prompt) => ({ routing_key_file: await prompt.askSecret('  Integration key for Events API v2') }),
  async ntfy(prompt) {
    const url = await prompt.askSecret('  Topic URL, such as https://ntfy.sh/TOPIC');
    const token = await prompt.askSecret('  Access token, if the topic needs one');
    return { url_file: url, ...(token !== '' && { token_file: token }) };
  },
  slack: askUrl('  Incoming webhook URL'),
  telegram: async (prompt) => ({
    token_file: await prompt.askSecret('  Bot token'),
    chat_id: Number((await prompt.ask('  Chat ID', '')) || Number.NaN),
  }),
  discord: askUrl('  Webhook URL'),
  pushover: async (prompt) => ({
    user_key_file: await prompt.askSecret('  User key'),
    token_file: await prompt.askSecret('  Application token'),
  }),
  webhook: askUrl('  URL'),
  heartbeat: askUrl('  URL to request every minute'),
};

/** Asks for the receivers, and for the address in their links. @param listen the value of `--listen` */
export async function askForNotifications(
  prompt: Prompt,
  lookups: Lookups,
  file: string,
  old: Config | undefined,
  listen: string | undefined,
): Promise<Settings> {
  const ofOption = listen ? { ...useAddress(listen, lookups, old), ...addLogin(file, old?.web_config_file) } : {};
  if (old?.notify.length) return ofOption;
  const notify = await askForReceivers(prompt, (name, value) => saveSecret(dirname(resolve(file)), name, value));
  if (notify.length === 0) return ofOption;
  if (listen || old?.links.rackwatch !== undefined) return { ...ofOption, notify };
  const address = await askForOwnAddress(prompt, lookups, old);
  return { ...address, ...(address.listen && (await offerLogin(prompt, file, old?.web_config_file))), notify };
}

/** Asks for receivers until the answer is empty. @returns the entries of `notify:` */
async function askForReceivers(prompt: Prompt, save: SaveSecret): Promise<readonly object[]> {
  const entries: object[] = [];
  for (;;) {
    const question =
      entries.length === 0
        ? `How do you want to be notified? Choose one of ${receiverKinds.join(', ')}`
        : 'Also notify by';
    const answer = (await prompt.ask(question, 'none')).toLowerCase();
    if (answer === 'none') return entries;
    const kind = receiverKinds.find((known) => known === answer);
    // The answer is not repeated, because it may be a URL that was pasted too early.
    if (!kind) process.stdout.write(`  That is not one of the choices${suggest(answer, receiverKinds) || '.'}\n`);
    else entries.push(...(await askForReceiver(kind, prompt, save)));
  }
}

async function askForReceiver(kind: ReceiverKind, prompt: Prompt, save: SaveSecret): Promise<readonly object[]> {
  const answers = await questions[kind](prompt);
  const problem = findProblem(kind, answers);
  if (problem !== undefined) {
    process.stdout.write(`  Not added: ${problem}\n`);
    return [];
  }
  const keys = Object.entries(answers).map(([key, value]) =>
    key.endsWith('_file') ? [key, save(`${kind}.${key.replace(/_file$/, '')}`, String(value))] : [key, value],
  );
  return [{ [kind]: Object.fromEntries(keys) }];
}

function findProblem(kind: ReceiverKind, answers: Answers): string | undefined {
  const { url_file: url } = answers;
  if (typeof url === 'string' && !isWebUrl(url)) return 'the URL must start with https:// or http://';
  const [issue] = notifyEntry.safeParse({ [kind]: answers }, { error: describeIssue }).error?.issues ?? [];
  return issue && `${String(issue.path[1]).replace(/_file$/, '')}: ${issue.message}`;
}

/** The best first. A webhook is not proposed, because it may lead to a pager. */
const reportKinds: readonly ReceiverKind[] = ['mail', 'ntfy', 'slack', 'telegram', 'discord'];

/** Does not ask if an entry of `notify:` already has the key. @returns the index of the entry that gets the report */
export async function offerWeeklyReport(prompt: Prompt, entries: readonly object[]): Promise<number | undefined> {
  const kind = reportKinds.find((candidate) => entries.some((entry) => candidate in entry));
  if (!kind || entries.some((entry) => 'weekly_report' in entry)) return undefined;
  const isWanted = await prompt.recommend(
    `Send the weekly report by ${kind === 'mail' ? 'email' : kind} every Monday?`,
    'Yes: weekly_report is set.',
  );
  return isWanted ? entries.findIndex((entry) => kind in entry) : undefined;
}
