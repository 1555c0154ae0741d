import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { askUser } from '../../../../src/cli/init/prompt.ts';
import { startPlatform } from '../../../cli/init/fake-platform.ts';
import { firstDialogue, probeDialogue } from '../../../cli/init/first-dialogue.ts';
import { runInit } from '../../../cli/init/run-init.ts';

const initWith = async (...answers: readonly string[]) => runInit({ endpoint: await startPlatform({}) }, {}, answers);

test('asks for each kind of receiver, and keeps the secrets in their own files', async () => {
  const { config, folder, output, text } = await initWith(
    ...['mail', 'a@example.org, b@example.org', '', 'mail.example.org', 'ops', 'hunter2'],
    ...['pagerduty', 'hunter2', 'ntfy', 'https://192.0.2.1/hunter2', '', 'slack', 'https://192.0.2.1/hunter2'],
    ...['telegram', 'hunter2', '-100', 'discord', 'https://192.0.2.1/hunter2', 'pushover', 'hunter2', 'hunter2'],
    ...['webhook', 'https://192.0.2.1/hunter2', 'Webhook', 'https://192.0.2.2/hunter2'],
    ...['heartbeat', 'https://192.0.2.1/hunter2', '', 'localhost'],
  );
  const mail = { to: ['a@example.org', 'b@example.org'], from: 'a@example.org', server: 'mail.example.org:587' };
  expect(config.notify).toEqual([
    { mail: { ...mail, user: 'ops', password_file: 'secrets/mail.password' } },
    { pagerduty: { routing_key_file: 'secrets/pagerduty.routing_key' } },
    { ntfy: { url_file: 'secrets/ntfy.url' } },
    { slack: { url_file: 'secrets/slack.url' } },
    { telegram: { token_file: 'secrets/telegram.token', chat_id: -100 } },
    { discord: { url_file: 'secrets/discord.url' } },
    { pushover: { user_key_file: 'secrets/pushover.user_key', token_file: 'secrets/pushover.token' } },
    { webhook: { url_file: 'secrets/webhook.url' } },
    { webhook: { url_file: 'secrets/webhook-2.url' } },
    { heartbeat: { url_file: 'secrets/heartbeat.url' } },
  ]);
  expect(output + text).not.toContain('hunter2');
  expect(readFileSync(join(folder, 'secrets/webhook-2.url'), 'utf8')).toBe('https://192.0.2.2/hunter2\n');
  expect(statSync(join(folder, 'secrets/mail.password')).mode & 0o007).toBe(0);
});

test('explains a wrong answer without repeating it, and asks again', async () => {
  const { config, output } = await initWith(
    'ntfi',
    'https://192.0.2.1/hunter2',
    'slack',
    'hunter2',
    'telegram',
    'x',
    'y',
  );
  expect(config.notify).toBeUndefined();
  expect(output).toContain('That is not one of the choices: did you mean ntfy?\n');
  expect(output).toContain('Not added: the URL must start with https:// or http://\n');
  expect(output).toContain('Not added: chat_id: ');
  expect(output).toContain('– no receiver: alerts reach nobody');
  expect(output).not.toContain('hunter2');
});

test('a second run adds receivers to a file that has none', async () => {
  const { file } = await initWith();
  const { config, folder, output } = await runInit({ config: file }, {}, [
    'slack',
    'https://192.0.2.1/',
    '',
    '10.0.0.5',
  ]);
  expect(config).toMatchObject({ listen: '10.0.0.5:9947', notify: [{ slack: { url_file: 'secrets/slack.url' } }] });
  expect(output).toContain(`Added to ${file}: listen, links.rackwatch, web_config_file, accept_by_http, notify.`);
  expect(readFileSync(join(folder, 'alerts/alertmanager.yml'), 'utf8')).toContain('slack_configs');
});

test('the proxy of the environment is offered last, and only until the file has one', async () => {
  vi.stubEnv('https_proxy', 'alice:s3cret@squid.example.net:3128');
  vi.stubEnv('no_proxy', '.lan, *.corp');
  onTestFinished(() => void vi.unstubAllEnvs());
  const first = await initWith('slack', 'https://192.0.2.1/');
  expect(first.output.split(']: ').at(-2)).toContain('through the proxy http://squid.example.net:3128');
  expect(first.config.proxy).toBeUndefined();
  const { config, output, text } = await runInit({ config: first.file });
  expect(config.proxy).toEqual({ url_file: 'secrets/proxy.url', no_proxy: ['.lan', '*.corp'] });
  expect(output).toContain('– through the proxy http://squid.example.net:3128: slack');
  expect(first.output + output + text).not.toMatch(/alice|s3cret/);
  expect((await runInit({ config: first.file })).output).not.toContain('https_proxy');
});

test('a terminal shows a typed answer, but not a secret or what is typed ahead', async () => {
  const input = Object.assign(new PassThrough(), { isTTY: true });
  let shown = '';
  const output = new PassThrough().on('data', (chunk) => {
    shown += String(chunk);
  });
  const prompt = askUser(input, output);
  const type = <T>(answer: Promise<T>, text: string) => {
    input.write(text);
    return answer;
  };
  expect(await type(prompt.askSecret('Token'), 'hunter2\r')).toBe('hunter2');
  input.write('hunter3\r');
  expect(await prompt.askSecret('Password')).toBe('hunter3');
  expect(await type(prompt.ask('Name', ''), 'abydos\r')).toBe('abydos');
  prompt.close();
  await expect.poll(() => shown).toContain('abydos');
  expect(shown).not.toContain('hunter');
});

test('asks the questions that the lab of the first steps answers, and no others', async () => {
  const dialogue = [...firstDialogue('192.0.2.1:587', 'http://192.0.2.1'), probeDialogue[0]];
  const { config, output } = await initWith(...dialogue.map(([, answer]) => answer));
  const questions = output.split('\n').filter((line) => line.endsWith(': '));
  expect(questions).toEqual(dialogue.map(([question]) => expect.stringContaining(question)));
  expect(config.notify.map((entry: object) => 'weekly_report' in entry)).toEqual([true, false, false]);
  expect(output).toContain(`Then open ${config.links.rackwatch}/\n`);
});

test.each([
  [['y'], { derived: true }],
  [[''], undefined],
  [[], undefined],
])('the last question offers probes: %j', async (answer, probes) => {
  expect((await initWith('', ...answer)).config.sources.probes).toEqual(probes);
});

test('a second run proposes the weekly report for an existing receiver', async () => {
  const { file, text } = await initWith('pagerduty', 'key', 'slack', 'https://192.0.2.1/', '', 'localhost');
  expect(text).not.toContain('weekly_report');
  const { config, output } = await runInit({ config: file }, {}, ['n', 'y']);
  expect(config.notify[1]).toEqual({ slack: { url_file: 'secrets/slack.url' }, weekly_report: true });
  expect(output).toContain('notify.1.weekly_report.');
  expect((await runInit({ config: file }, {}, [])).output).not.toContain('Send the weekly report');
});
