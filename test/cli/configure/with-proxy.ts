import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '../../support/labs/lab.ts';
import type { AlertLab } from '../../support/labs/needs.ts';
import { startTinyproxy } from '../../support/labs/tinyproxy.ts';
import { createSite, digest, expectations, withReport } from '../weekly/site.ts';
import { moveToNoon } from '../weekly/with-alertmanager.ts';
import { createFolder, receiversOf, SECRET } from './folder.ts';
import { install, largeGroup, openSink, post, startInstalled, versionOf } from './installation.ts';

const HOST = 'hooks.example.net';
const PASSWORD = 'proxy-password';
const loginPattern = new RegExp(`${PASSWORD}|${btoa(`alice:${PASSWORD}`)}`);
const alerts = [...largeGroup('x', 1), { labels: { alertname: 'Watchdog', severity: 'none' } }];

function createProxied(notify: readonly object[], base: string, proxyUrl: string) {
  const created = createFolder({ notify, expectations, proxy: { url_file: 'secrets/proxy' } }, base);
  writeFileSync(join(created.folder, 'secrets/proxy'), proxyUrl, { mode: 0o600 });
  return created;
}

/** Everything that Alertmanager tells a visitor or its log. */
async function readExposed({ log, url }: { readonly url: string; log(): string }): Promise<string> {
  const paths = ['api/v1/status', 'api/v2/status', 'api/v2/receivers', 'metrics'];
  const pages = await Promise.all(paths.map(async (path) => (await fetch(`${url}/${path}`)).text()));
  return [...pages, log()].join('\n');
}

/** Tests the files of `configure` with the real Alertmanager behind a real proxy. */
export function testProxy(lab: AlertLab): void {
  test('each HTTP receiver, the report and the heartbeat pass a proxy with a login, which stays hidden', async () => {
    moveToNoon();
    const services = ['events.pagerduty.com', 'api.telegram.org', 'api.pushover.net'];
    const proxy = await startTinyproxy([HOST, ...services], `alice ${PASSWORD}`);
    const kinds = ['ntfy', 'slack', 'discord', 'webhook'];
    const notify = [
      ...receiversOf(kinds).map(withReport),
      ...receiversOf(['pushover', 'heartbeat']),
      { pagerduty: { routing_key_file: 'secrets/word' } },
      { telegram: { token_file: 'secrets/word', chat_id: -100 } },
      { webhook: { url_file: 'secrets/local' } },
    ];
    const { file, folder } = createProxied(notify, `https://${HOST}`, `alice:${PASSWORD}@${proxy.address}`);
    const local = await openSink();
    writeFileSync(join(folder, 'secrets/local'), `${local.url}/local`);
    const alertmanager = await startInstalled(lab, await install(lab, file), proxy.caFile);
    await post(alertmanager, alerts);
    await createSite(alertmanager.url)
      .start(() => digest)
      .sendAt(Date.now());

    const arrival = (target: string, text: string) =>
      until(
        () =>
          proxy.requests.find(({ body, host, path }) => (host + path).includes(target) && (path + body).includes(text)),
        {
          what: `${text} at ${target}`,
        },
      );
    for (const target of [...services, ...kinds]) await arrival(target, 'InstanceDown');
    for (const kind of kinds) await arrival(kind, '/week?week=');
    await arrival('heartbeat', 'Watchdog');
    expect((await arrival('ntfy', 'InstanceDown')).headers).toContain(`Bearer ${SECRET}`);
    await until(() => local.bodiesOf('local')[0], { what: 'the local receiver' });
    expect(proxy.log()).not.toContain(local.url);
    expect(JSON.stringify(proxy.requests) + (await readExposed(alertmanager))).not.toMatch(loginPattern);
  });

  test('a receiver without TLS passes a proxy without a login', async () => {
    const proxy = await startTinyproxy([HOST]);
    const settings = { notify: receiversOf(['ntfy']), proxy: { url: proxy.address } };
    await post(await startInstalled(lab, await install(lab, createFolder(settings, `http://${HOST}`).file)), alerts);
    expect(await until(() => proxy.requests[0], { what: 'a request' })).toMatchObject({ host: HOST });
  });

  test('a receiver without TLS passes a proxy with a login, unless this Alertmanager would show it', async () => {
    const proxy = await startTinyproxy([HOST], `alice ${PASSWORD}`);
    const { file } = createProxied(receiversOf(['ntfy']), `http://${HOST}`, `alice:${PASSWORD}@${proxy.address}`);
    if (Number.parseFloat(await versionOf(lab)) < 0.27)
      return await expect(install(lab, file)).rejects.toThrow('Alertmanager 0.27 or newer');
    const alertmanager = await startInstalled(lab, await install(lab, file));
    await post(alertmanager, alerts);
    expect((await until(() => proxy.requests[0], { what: 'a request' })).headers).toContain(`Bearer ${SECRET}`);
    expect(await readExposed(alertmanager)).not.toMatch(loginPattern);
  });

  test('a rejected login is logged without the password', async () => {
    const proxy = await startTinyproxy([HOST], 'alice other');
    const { file } = createProxied(receiversOf(['webhook']), `https://${HOST}`, `alice:${PASSWORD}@${proxy.address}`);
    const alertmanager = await startInstalled(lab, await install(lab, file), proxy.caFile);
    await post(alertmanager, alerts);
    await until(() => /Unauthorized|Proxy Authentication Required/.test(alertmanager.log()), { what: 'the refusal' });
    expect(await readExposed(alertmanager)).not.toMatch(loginPattern);
    expect(proxy.requests).toEqual([]);
  });
}
