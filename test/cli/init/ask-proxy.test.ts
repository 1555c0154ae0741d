import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { offerProxy } from '../../../src/cli/init/ask-proxy.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { proxyConfig } from '../../../src/config/proxy.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createFolder, receiversOf } from '../configure/folder.ts';
import { converse } from './run-init.ts';

const url = 'http://squid.example.net:3128';

interface Case {
  readonly added?: readonly object[];
  readonly old?: object;
  readonly base?: string;
  /** Undefined for --yes. */
  readonly answers?: readonly string[] | undefined;
}

async function offer(env: NodeJS.ProcessEnv, { added, answers, base = 'https://ntfy.example.net', old }: Case = {}) {
  const { file, folder, read } = createFolder(old ?? {}, base);
  const situation = {
    env,
    folder,
    old: old && loadConfig(file, sources, insights),
    added: added ?? (old ? undefined : receiversOf(['mail', 'ntfy', 'heartbeat'])),
  };
  const { output, result } = await converse(answers, (prompt) => offerProxy(prompt, situation));
  if (result) proxyConfig.parse(result);
  return { output, result, folder, read };
}

test.each([
  [{ https_proxy: `${url}/` }, { url }],
  [{ https_proxy: url, HTTPS_PROXY: 'other:1', no_proxy: '' }, { url }],
  [
    { https_proxy: '', HTTPS_PROXY: 'squid.example.net:3128', NO_PROXY: ' .lan, *.corp 10.0.0.0/8,,[::1]:80,' },
    { url, no_proxy: ['.lan', '*.corp', '10.0.0.0/8', '[::1]:80'] },
  ],
])('%j is offered', async (env, expected) => {
  const { output, result } = await offer(env, { answers: ['y'] });
  expect(result).toEqual(expected);
  expect(output).toContain(`for ntfy and heartbeat through the proxy ${url} from https_proxy?`);
});

test('a login only goes to a secret file', async () => {
  const address = 'http://alice:s3/cr#et@squid.example.net:3128';
  const { folder, output, read, result } = await offer({ https_proxy: address, no_proxy: `.lan,<local>,${address}` });
  expect(result).toEqual({ url_file: 'secrets/proxy.url', no_proxy: ['.lan'] });
  expect(read('secrets/proxy.url')).toBe(`${address}\n`);
  expect(statSync(join(folder, 'secrets/proxy.url')).mode & 0o777).toBe(0o640);
  expect(output).toContain('Some no_proxy entries');
  expect(output).not.toMatch(/alice|s3/);
});

test.each([[['n']], [['']], [[]]])('the piped answers %j save nothing', async (answers) => {
  const { folder, result } = await offer({ https_proxy: 'alice:s3cret@proxy:3128' }, { answers });
  expect([result, existsSync(join(folder, 'secrets/proxy.url'))]).toEqual([undefined, false]);
});

test('the receivers of an existing file count', async () => {
  expect((await offer({ https_proxy: url }, { old: { notify: receiversOf(['slack']) } })).result).toEqual({ url });
});

test.each<[string, NodeJS.ProcessEnv, Case]>([
  ['no proxy', { no_proxy: '.lan' }, {}],
  ['a proxy in the file', { https_proxy: url }, { old: { notify: receiversOf(['ntfy']), proxy: { url: 'other:1' } } }],
  ['no receiver', { https_proxy: url }, { old: {} }],
  ['only email', { https_proxy: url }, { added: receiversOf(['mail']) }],
  ['a private receiver', { https_proxy: url }, { base: 'http://10.0.0.7' }],
  ['a listed receiver', { https_proxy: url, no_proxy: 'example.net' }, {}],
  ['an unreadable receiver', { https_proxy: url }, { old: { notify: [{ ntfy: { url_file: 'missing' } }] } }],
])('nothing is asked with %s', async (_name, env, situation) => {
  expect(await offer(env, situation)).toMatchObject({ output: '', result: undefined });
});

test('another kind of proxy is reported without its value', async () => {
  const { output, result } = await offer({ https_proxy: 'socks5://alice:s3cret@proxy:1080' });
  expect([result, output]).toEqual([undefined, expect.stringContaining('https_proxy is not an HTTP proxy')]);
  expect(output).not.toContain('s3cret');
});
