import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { type AddressInfo, connect, Socket } from 'node:net';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Surroundings } from '../../../cli/init/run-init.ts';
import { temporaryFile } from '../../../support/temporary.ts';

// The modules of the demo build their inventory when they are imported.
vi.resetModules();
afterAll(() => void vi.resetModules());
(await import('../../../../src/demo/size.ts')).chooseRackSize({ members: 1 });
const { startDemoRack } = await import('../../../../src/demo/index.ts');
const { createIdentity } = await import('../../../../src/self-signed.ts');
const { runInit } = await import('../../../cli/init/run-init.ts');

const rack = await startDemoRack(undefined, 1, 'incus', ['incus']);
afterAll(() => rack.close());
const incus = rack.sources['incus'] as { endpoints: [string]; certificate: string; key_file: string };
const access = { endpoint: incus.endpoints[0], certificate: incus.certificate, key: incus.key_file };

/** The server publishes port 443 for nextcloud, and port 80 for gitea. */
const SERVER = '192.168.1.10';
const [PUBLIC, SITE] = ['203.0.113.9', 'shop.example.net'];

const [WWW, OTHER] = ['www.example.net', 'login.example.org'];

const identityFor = (host: string) =>
  createIdentity({ commonName: host, usage: 'server', hosts: [host], curve: 'P-256' });
const [own, wildcard, foreign, untrusted] = await Promise.all([SITE, '*.example.net', SITE, SITE].map(identityFor));

const page =
  (text: string, status = 200): RequestListener =>
  (_, response) =>
    void response.writeHead(status).end(text);

/** A reverse proxy with a default site. */
const proxyFor =
  (site: RequestListener): RequestListener =>
  (request, response) =>
    (request.headers.host === SITE ? site : page('Welcome'))(request, response);

type Listener = readonly [answer: RequestListener, identity?: typeof own | undefined];

/** The site's name has the address `resolvesTo`. Only the `listeners` accept connections, by `ADDRESS:PORT`. */
async function internet(listeners: Readonly<Record<string, Listener>>, resolvesTo = PUBLIC): Promise<Surroundings> {
  const trusted = [own, wildcard, foreign].map((identity) => identity?.certificate).join('');
  const file = temporaryFile('authorities.crt');
  writeFileSync(file, trusted);
  vi.stubEnv('SSL_CERT_FILE', file);
  onTestFinished(() => void vi.unstubAllEnvs());
  const ports = new Map<string, number>();
  for (const [place, [answer, identity]] of Object.entries(listeners)) {
    const server = identity
      ? createHttpsServer({ cert: identity.certificate, key: identity.key }, answer)
      : createServer(answer);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    ports.set(place, (server.address() as AddressInfo).port);
  }
  const failure = (code: string) => Object.assign(new Error(code), { code });
  return {
    network: {
      resolve: async (host) =>
        [SITE, WWW, OTHER].includes(host) ? [resolvesTo] : Promise.reject(failure('ENOTFOUND')),
      connect(address, port) {
        const local = ports.get(`${address}:${port}`);
        return local ? connect(local, '127.0.0.1') : new Socket().destroy(failure('ECONNREFUSED'));
      },
      canSendTo: async () => true,
    },
  };
}

const [secure, plain] = [`https://${SITE}/`, `http://${SITE}/`];
const linked = (url: string) => ({ url, name: url === secure ? SITE : `http://${SITE}`, address: SERVER });
const both = (url: string) => [url, { ...linked(url), name: `${linked(url).name} (origin)` }];
const shop = proxyFor(page('Basket'));

describe('a bare host name', () => {
  test.each<[string, Record<string, Listener>, unknown, string]>([
    [
      'no hairpin NAT',
      { [`${SERVER}:443`]: [shop, own] },
      linked(secure),
      `✓ ${SITE} returns 200.\n  It is served by nextcloud.`,
    ],
    [
      'a single site with its certificate',
      { [`${SERVER}:443`]: [page('Basket'), own] },
      linked(secure),
      'served by nextcloud',
    ],
    [
      'hairpin NAT',
      { [`${PUBLIC}:443`]: [page('Basket'), own], [`${SERVER}:443`]: [page('Basket'), own] },
      both(secure),
      `served by nextcloud. A second probe goes straight to ${SERVER}:443.`,
    ],
    [
      'a cache in front of it, whose page differs',
      { [`${PUBLIC}:80`]: [proxyFor(page('Old basket'))], [`${SERVER}:80`]: [shop] },
      both(plain),
      'served by gitea',
    ],
    ['only HTTP', { [`${SERVER}:80`]: [shop] }, linked(plain), 'served by gitea'],
    [
      'a router that answers with its own login',
      { [`${PUBLIC}:443`]: [page('Router'), untrusted], [`${PUBLIC}:80`]: [page('Router')], [`${SERVER}:80`]: [shop] },
      linked(plain),
      'served by gitea',
    ],
    [
      'a failing site, which the default site on port 80 must not hide',
      { [`${SERVER}:443`]: [proxyFor(page('', 502)), own], [`${SERVER}:80`]: [page('Welcome')] },
      linked(secure),
      `! ${SITE} returns 502.`,
    ],
    [
      'a self-signed certificate',
      { [`${SERVER}:443`]: [shop, untrusted] },
      linked(secure),
      'set `server_fingerprint` or `ca_file`',
    ],
    [
      'a site at another provider, beside a default site with a wildcard certificate',
      { [`${PUBLIC}:443`]: [page('Basket'), foreign], [`${SERVER}:443`]: [page('Welcome'), wildcard] },
      secure,
      'init found no published port',
    ],
    [
      'a site at another provider, beside a default site that repeats the name',
      {
        [`${PUBLIC}:80`]: [page('Basket')],
        [`${SERVER}:80`]: [({ headers }, response) => void response.end(headers.host)],
      },
      plain,
      'init found no published port',
    ],
    [
      'a single site with a certificate from its own CA',
      { [`${SERVER}:443`]: [page('Basket'), untrusted] },
      linked(secure),
      'set `server_fingerprint` or `ca_file`',
    ],
    [
      'no answer, and --yes beside a port that answers every name',
      { [`${SERVER}:80`]: [page('Welcome')] },
      plain,
      `It may be behind gitea (then use the probe { url: "${plain}", address: "${SERVER}" }).`,
    ],
    ['no answer at all', {}, secure, `! ${SITE} refuses connections.`],
  ])('with %s', async (_, listeners, entry, text) => {
    const { config, output } = await runInit({ ...access, site: [SITE] }, await internet(listeners));
    expect(config.sources.probes).toEqual({ derived: true, targets: [entry].flat() });
    expect(output).toContain(text);
  });

  test('gets HTTP if DNS has the address of the server, and only port 80 knows the site', async () => {
    const listeners = { [`${SERVER}:443`]: [page('Welcome'), untrusted], [`${SERVER}:80`]: [shop] } as const;
    const { config } = await runInit({ ...access, site: [SITE] }, await internet(listeners, SERVER));
    expect(config.sources.probes.targets).toEqual([plain]);
  });

  test('that is misspelled does not pass on a default site with a wildcard certificate', async () => {
    const surroundings = await internet({ [`${SERVER}:443`]: [page('Welcome'), wildcard] });
    const { output } = await runInit({ ...access, site: ['shpo.example.net'] }, surroundings);
    expect(output).toContain('! shpo.example.net has no address in DNS.');
  });

  test('that only a wildcard record leads to a default site gets a warning', async () => {
    const surroundings = await internet({ [`${SERVER}:80`]: [page('Welcome')] }, SERVER);
    const { output } = await runInit({ ...access, site: [SITE] }, surroundings);
    expect(output).toContain('The answer is from gitea, which answers every host name alike');
  });

  test('that is the only site of its server is proven by its certificate', async () => {
    const surroundings = await internet({ [`${SERVER}:443`]: [page('Basket'), own] }, SERVER);
    const { output } = await runInit({ ...access, site: [SITE] }, surroundings);
    expect(output).toContain(`✓ ${SITE}`);
    expect(output).not.toContain('answers every host name alike');
  });

  test('needs no address if DNS has that of the server', async () => {
    const surroundings = await internet({ [`${SERVER}:443`]: [shop, own] }, SERVER);
    const { config, output } = await runInit({ ...access, site: [SITE] }, surroundings);
    expect(config.sources.probes.targets).toEqual([secure]);
    expect(output).toContain('  It is served by nextcloud.\n');
  });
});

test.each([
  ['y', linked(plain)],
  ['n', plain],
])('the owner decides whether a port that answers every name is the site: %s', async (answer, entry) => {
  const paths: unknown[] = [];
  const anySite: RequestListener = ({ url }, response) => void response.end(String(paths.push(url) && 'Welcome'));
  const surroundings = await internet({ [`${SERVER}:80`]: [anySite] });
  const { config, output } = await runInit(access, surroundings, ['y', '', 'n', SITE, answer]);
  expect(output).toContain(
    `gitea at ${SERVER}:80 responds, but it does so for any host name. Does it serve this site?`,
  );
  expect(config.sources.probes).toEqual({ targets: [entry] });
  expect(new Set(paths)).toEqual(new Set(['/']));
});

test('a port that may belong to another site gets neither the path nor the query, and the output has no query', async () => {
  const paths = new Set<unknown>();
  const anySite: RequestListener = ({ url }, response) => void response.end(String(paths.add(url) && 'Welcome'));
  const surroundings = await internet({ [`${PUBLIC}:80`]: [page('Basket')], [`${SERVER}:80`]: [anySite] });
  const { config, output } = await runInit({ ...access, site: [`${plain}cron?key=hunter2`] }, surroundings);
  expect(config.sources.probes.targets).toEqual([`${plain}cron?key=hunter2`]);
  expect([[...paths], output.includes('hunter2')]).toEqual([['/'], false]);
});

test('a second run adds the new sites to a list in any form, and keeps the comments', async () => {
  const surroundings = await internet({ [`${SERVER}:443`]: [shop, own] });
  const { file, text } = await runInit(access, surroundings);
  writeFileSync(
    file,
    text.replace('derived: true', 'derived: true\n    # mine\n    targets: tcp://mail.example.net:25'),
  );
  const { config } = await runInit({ config: file, site: [SITE, SITE.toUpperCase()] }, surroundings);
  expect(config.sources.probes.targets).toEqual(['tcp://mail.example.net:25', linked(secure)]);
  expect(readFileSync(file, 'utf8')).toContain('# mine');
  const { output } = await runInit({ config: file, site: [SITE] }, surroundings);
  expect(output).toMatch(/already has a probe.*was not changed/s);
});

describe('a redirect to another host', () => {
  const requested = new Set<unknown>();
  const redirecting = (location: string, target = page('Basket')): Record<string, Listener> => {
    requested.clear();
    const answer: RequestListener = (request, response) => {
      requested.add(request.headers.host);
      if (request.headers.host === SITE) response.writeHead(301, { location }).end();
      else target(request, response);
    };
    return { [`${PUBLIC}:80`]: [answer] };
  };
  const back: RequestListener = (_, response) => void response.writeHead(302, { location: plain }).end();

  test.each<[string, string, RequestListener, unknown]>([
    ['works', `http://${WWW}/shop`, page('Basket'), `http://${WWW}/shop`],
    ['is down', `http://${WWW}/`, page('', 502), `http://${WWW}/`],
    ['redirects back', `http://${WWW}/`, back, `http://${WWW}/`],
    [
      'is a login',
      `http://me:hunter2@${WWW}/in?state=hunter2`,
      page('', 400),
      { url: `http://${WWW}/in`, name: `http://${WWW}/in`, status: 400 },
    ],
  ])('in the same domain gets a probe if it %s', async (_, location, target, entry) => {
    const surroundings = await internet(redirecting(location, target));
    const { config, file, output, text } = await runInit({ ...access, site: [plain] }, surroundings);
    expect(config.sources.probes.targets).toEqual([plain, entry]);
    expect(output + text).not.toContain('hunter2');
    expect((await runInit({ config: file }, surroundings)).text).toBe(text);
  });

  test.each([
    ['y', ['y', '', 'n', plain, 'y'], [plain, `http://${OTHER}/`]],
    ['n', ['y', '', 'n', plain, 'n'], [plain]],
    ['--yes', undefined, [plain]],
  ])('in another domain only gets a request if the owner agrees: %s', async (reply, answers, entries) => {
    const surroundings = await internet(redirecting(`http://${OTHER}/`));
    const { config, output } = await runInit({ ...access, ...(!answers && { site: [plain] }) }, surroundings, answers);
    expect(output).toContain(`${SITE} redirects to http://${OTHER}, in another domain. Probe that too?`);
    expect([config.sources.probes.targets, requested.has(OTHER)]).toEqual([entries, reply === 'y']);
  });

  test('in another domain is no question if the owner has named that site', async () => {
    const surroundings = await internet(redirecting(`http://${OTHER}/login`));
    const { output } = await runInit({ ...access, site: [plain, `http://${OTHER}`] }, surroundings);
    expect(output).not.toContain('Probe that too?');
  });

  test('is followed for a site that is already configured', async () => {
    const surroundings = await internet(redirecting(`http://${WWW}/`));
    const { config } = await runInit({ config: await configure([plain]) }, surroundings);
    expect(config.sources.probes.targets).toEqual([plain, `http://${WWW}/`]);
  });
});

/** @returns a configuration file with these probes */
async function configure(targets: readonly unknown[]): Promise<string> {
  const { file, text } = await runInit(access);
  writeFileSync(file, text.replace('derived: true', `targets: ${JSON.stringify(targets)}`));
  return file;
}

describe('a site that only has the probe of its port', () => {
  const listeners = { [`${PUBLIC}:443`]: [shop, own], [`${SERVER}:443`]: [shop, own] } as const;
  const forwarded = { ...linked(secure), url: `https://${SITE}:8443/` };

  test.each([linked(secure), forwarded])('gets that of its name once: $url', async (entry) => {
    const surroundings = await internet(listeners);
    const { config, file, text } = await runInit({ config: await configure([entry]) }, surroundings);
    expect(config.sources.probes.targets).toEqual([{ ...entry, name: `${SITE} (origin)` }, secure]);
    expect((await runInit({ config: file }, surroundings)).text).toBe(text);
  });

  test.each([
    ['its name does not work', linked(secure), { [`${SERVER}:443`]: [shop, own] } as const, undefined],
    ['its owner has written it', { ...linked(secure), text: 'Basket' }, listeners, undefined],
    ['its owner declines', linked(secure), listeners, []],
  ])('stays as it is if %s', async (_, entry, open, answers) => {
    const { config } = await runInit({ config: await configure([entry]) }, await internet(open), answers);
    expect(config.sources.probes.targets).toEqual([entry]);
  });
});

test('at a terminal, a wrong answer is asked for again', async () => {
  const surroundings = { ...(await internet({ [`${SERVER}:443`]: [shop, own] })), isTerminal: true };
  const { config, output } = await runInit(access, surroundings, ['y', '', 'n', 'ftp://example.net', SITE]);
  expect(output).toContain('ftp://example.net is not a website');
  expect(config.sources.probes.targets).toEqual([linked(secure)]);
});

describe('the DNS of the bridge', () => {
  const GATEWAY = '10.100.0.1';
  const resolvers = { [GATEWAY]: ['_gateway.incus'] };
  const group = { names: ['_gateway.incus'], servers: [{ name: 'lxdbr0', address: GATEWAY }] };

  test.each([
    ['the server', GATEWAY],
    ['an instance', '10.100.0.77'],
  ])('is added once on %s', async (_, source) => {
    const surroundings = { routes: { [GATEWAY]: source }, resolvers };
    const { config, file, output } = await runInit(access, surroundings);
    expect(config.sources.dns).toEqual({ resolvers: [group] });
    expect(output).toContain(`✓ The DNS server for lxdbr0 at ${GATEWAY} resolves _gateway.incus.`);
    expect((await runInit({ config: file }, surroundings)).output).not.toContain('DNS server');
  });

  test('is not offered on a host that only has a route to it, or on one that declines', async () => {
    const routed = await runInit(access, { routes: { [GATEWAY]: '192.168.1.20' }, resolvers });
    expect(routed.output).not.toContain('DNS server');
    const declined = await runInit(access, { routes: { [GATEWAY]: GATEWAY }, resolvers }, ['y', '', 'y', '', 'n']);
    expect([declined.output.includes('Monitor the DNS server'), declined.config.sources.dns]).toEqual([
      true,
      undefined,
    ]);
  });

  test.each([
    [{ [GATEWAY]: [] }, 'it cannot resolve _gateway.incus'],
    [{}, 'connection refused'],
  ])('is not added unless it answers correctly', async (others, reason) => {
    const { config, output } = await runInit(access, { routes: { [GATEWAY]: GATEWAY }, resolvers: others });
    expect(config.sources.dns).toBeUndefined();
    expect(output).toContain(`was not added: ${reason}`);
  });

  test('joins the resolvers of the owner', async () => {
    const { file, text } = await runInit(access);
    const mine = { names: ['example.net'], servers: [{ name: 'pihole', address: '192.168.1.2' }] };
    writeFileSync(file, `${text}  dns:\n    resolvers: ${JSON.stringify(mine)}\n`);
    const { config } = await runInit({ config: file }, { routes: { [GATEWAY]: GATEWAY }, resolvers });
    expect(config.sources.dns.resolvers).toEqual([mine, group]);
  });
});

test.each(['y', 'hunter2', 'hunter2:!'])(
  'the spare line %s of an older script adds no site, and is not repeated',
  async (line) => {
    const { code, config, output } = await runInit(access, {}, ['y', '', 'y', line]);
    expect([code, config.sources.probes, output.includes('hunter2')]).toEqual([0, { derived: true }, false]);
  },
);
