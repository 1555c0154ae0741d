import { chmodSync, existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { startDemoRack } from '../../../../src/demo/index.ts';
import { startChangingCluster } from '../../../cli/init/changing-cluster.ts';
import { apiHosts, managerPage, startPlatform } from '../../../cli/init/fake-platform.ts';
import { fakeLookups, runInit } from '../../../cli/init/run-init.ts';
import { configFile } from '../../../cli/program.ts';

const readsSources = { readsSources: true };
const marks = (output: string) => output.match(/^[✓!] (lxd|incus|node)\b/gm);

/** A file as people write it, with everything that `init` would otherwise add. */
async function setUp(extra = '') {
  const cluster = await startChangingCluster();
  const hosts = cluster.members.map(({ host }) => host);
  const text = `# Mine.
expectations: {state_file: state.json, accepted: [{source: lxd, kind: pool}]}
sources:
    lxd: {endpoints: &all [${hosts.map(cluster.api).join(', ')}], links: [], ${cluster.access}}   # the cluster
    probes: {derived: true}
    node:
        targets:
${hosts.map((host, index) => `        - {member: m${index + 1}, url: '${cluster.node(host)}'}  # rack ${index}`).join('\n')}
${extra.replaceAll('ACCESS', cluster.access)}`;
  return { cluster, text, config: cluster.save(text) };
}

describe('a member has a new address', () => {
  test.each([
    ['LF', (text: string) => text],
    ['CRLF and a byte order mark', (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ])('only its addresses change in a file with %s, and the old file is kept', async (_name, saveAs) => {
    const { cluster, text } = await setUp();
    const config = cluster.save(saveAs(text));
    chmodSync(config, 0o600);
    cluster.members[0].host = '127.0.72.1';
    await cluster.apply();
    const result = await runInit({ config }, readsSources);
    expect(result.text).toBe(saveAs(text).replaceAll('127.0.71.1', '127.0.72.1'));
    expect(result.output).toMatch(
      /sources\.node\.targets\.url +http:\/\/127\.0\.71\.1:\d+ +→ http:\/\/127\.0\.72\.1:\d+\n/,
    );
    expect(marks(result.output)).toEqual(['✓ lxd', '✓ node']);
    expect([readFileSync(`${config}.old`, 'utf8'), statSync(`${config}.old`).mode & 0o777]).toEqual([
      saveAs(text),
      0o600,
    ]);
    expect((await runInit({ config })).output).toContain('was not changed');
    expect(existsSync(`${config}.old.old`)).toBe(false);
  });

  test.each([[['n']], [[]], [['']]])('the answers %j change nothing, and the sources get no tick', async (answers) => {
    const { cluster, config, text } = await setUp();
    cluster.members[2].host = '127.0.72.3';
    await cluster.apply();
    const result = await runInit({ config }, readsSources, answers);
    expect([result.text, marks(result.output)]).toEqual([text, ['! lxd', '! node']]);
    expect(result.output).toMatch(/! m3 could not be read: .*127\.0\.71\.3/);
  });

  test('the endpoints of other sources follow, and a password in a URL is kept but not shown', async () => {
    const { cluster, text } = await setUp();
    const routers = `routers: [{name: a, lxd: {instance: a, endpoints: ${cluster.api('127.0.71.3')}}}, {name: b, lxd: {instance: b}}]`;
    const mine = `${text.replaceAll('http://', 'http://me:hunter2@')}    frr: {lxd: {endpoints: *all, ${cluster.access}}, ${routers}}\n`;
    cluster.members[2].host = '127.0.72.3';
    await cluster.apply();
    const { config, output } = await runInit({ config: cluster.save(mine) });
    expect(config.sources.frr.lxd.endpoints).toEqual(cluster.members.map(({ host }) => cluster.api(host)));
    expect(config.sources.frr.routers[0].lxd.endpoints).toContain(cluster.api('127.0.72.3'));
    expect(config.sources.node.targets[2].url).toContain('me:hunter2@127.0.72.3');
    expect(output).not.toContain('hunter2');
  });

  test('--endpoint with a saved address uses the saved key', async () => {
    const { cluster, config, text } = await setUp();
    expect((await runInit({ config, endpoint: cluster.api('127.0.71.2') })).text).toBe(text);
  });

  test('two members that have swapped their addresses get the right node_exporter', async () => {
    const { cluster, config } = await setUp();
    cluster.members[0].host = '127.0.71.2';
    cluster.members[1].host = '127.0.71.1';
    await cluster.apply();
    expect((await runInit({ config })).config.sources.node.targets).toEqual(
      cluster.members.map(({ host, name }) => ({ member: name, url: cluster.node(host) })),
    );
  });
});

describe('all members have new addresses', () => {
  async function renumber() {
    const setup = await setUp();
    for (const member of setup.cluster.members) member.host = member.host.replace('.71.', '.72.');
    await setup.cluster.apply();
    return setup;
  }

  test('init names each endpoint and the way out', async () => {
    const { config, text } = await renumber();
    await expect(runInit({ config })).rejects.toThrow(/127\.0\.71\.1.*\n.*71\.2.*\n.*71\.3.*\n.*--endpoint.*--token/);
    expect(readFileSync(config, 'utf8')).toBe(text);
  });

  test.each(['endpoint', 'token'])('--%s brings the new ones', async (option) => {
    const { cluster, config, text } = await renumber();
    const value = option === 'token' ? cluster.tokenAt('127.0.72.2') : cluster.api('127.0.72.2');
    const result = await runInit({ config, [option]: value }, readsSources);
    expect(result.text).toBe(text.replaceAll('127.0.71.', '127.0.72.'));
    expect(marks(result.output)).toEqual(['✓ lxd', '✓ node']);
  });

  test('while one of them is down, no endpoint is removed', async () => {
    const { cluster, config } = await renumber();
    cluster.members[2].isDown = true;
    await cluster.apply();
    const result = await runInit({ config, endpoint: cluster.api('127.0.72.1') });
    const hosts = ['71.1', '71.2', '71.3', '72.1', '72.2'].map((end) => `127.0.${end}`);
    expect(result.config.sources.lxd.endpoints).toEqual(hosts.map(cluster.api));
    expect(result.config.sources.node.targets[2].url).toBe(cluster.node('127.0.71.3'));
  });
});

describe('--yes keeps what is only unreachable', () => {
  test.each([[[0]], [[2]], [[0, 1]]])('the members %j are down', async (indexes) => {
    const { cluster, config, text } = await setUp();
    for (const [index, member] of cluster.members.entries()) member.isDown = indexes.includes(index);
    await cluster.apply();
    const result = await runInit({ config }, readsSources);
    expect([result.text, marks(result.output)]).toEqual([text, ['! lxd', '! node']]);
  });

  test('a forwarded port of a member that is down, although the other members are not listed', async () => {
    const { cluster, text } = await setUp();
    const endpoints = [cluster.api('127.0.73.1'), cluster.api('127.0.71.1')];
    cluster.members[2].isDown = true;
    await cluster.apply();
    const { config } = await runInit({ config: cluster.save(text.replace(/&all \[.*?\]/, `[${endpoints}]`)) });
    expect(config.sources.lxd.endpoints.slice(0, 2)).toEqual(endpoints);
  });

  test('a server that has left the cluster is named, and stays', async () => {
    const { cluster, config, text } = await setUp();
    cluster.members.pop();
    await cluster.apply();
    const result = await runInit({ config }, readsSources);
    expect(result.text).toBe(text);
    expect(result.output).toContain(
      'No member is named m3. If that server is gone, delete its entry from sources.node.',
    );
  });
});

describe('a member has a new name', () => {
  const others = `    bmc: {targets: [{member: m3, address: 127.0.73.3}]}\nmembers:\n    m3: {ceph_host: node3}\n`;

  test('each setting with the old name follows', async () => {
    const { cluster, config, text } = await setUp(others);
    cluster.members[2].name = 'orilla';
    const result = await runInit({ config });
    expect(result.text).toBe(text.replaceAll('m3', 'orilla'));
    expect(result.output).not.toContain('prometheus-node-exporter');
  });

  test.each(['007', 'true', 'a: b', "it's #1"])('the name %s stays text', async (name) => {
    const { cluster, config } = await setUp(others);
    cluster.members[2].name = name;
    const { members, sources } = (await runInit({ config })).config;
    expect([sources.node.targets[2].member, Object.keys(members)]).toEqual([name, [name]]);
  });

  test('a second exporter on a member that has no entry keeps its name', async () => {
    const { cluster, text } = await setUp();
    const mine = text.replace('member: m3', 'member: nas');
    const { config } = await runInit({ config: cluster.save(mine) }, { nodes: ['http://127.0.71.3:9100'] });
    expect(config.sources.node.targets.map(({ member }: { member: string }) => member)).toEqual([
      'm1',
      'm2',
      'nas',
      'm3',
    ]);
  });

  test('a machine behind a port of a member is not taken for that member', async () => {
    const { cluster, text } = await setUp();
    const mine = `${text}        - {member: nas, url: "http://127.0.71.1:1"}\n`;
    expect((await runInit({ config: cluster.save(mine) })).text).toBe(mine);
  });
});

describe('the cluster addresses are on a mesh', () => {
  async function onMesh() {
    const setup = await setUp();
    for (const member of setup.cluster.members) member.meshHost = member.host.replace('.71.', '.74.');
    return setup;
  }

  test('a new file has the addresses at which the members answer', async () => {
    const { cluster } = await onMesh();
    const { config } = await runInit({ token: cluster.tokenAt('127.0.71.1') });
    expect(config.sources.lxd.endpoints).toEqual(cluster.members.map(({ host }) => cluster.api(host)));
  });

  test('a new address on the network of the hosts replaces the old one', async () => {
    const { cluster, config, text } = await onMesh();
    cluster.members[2].host = '127.0.72.3';
    await cluster.apply();
    expect((await runInit({ config })).text).toBe(text.replaceAll('127.0.71.3', '127.0.72.3'));
  });
});

describe('Ceph and OVN', () => {
  const [first = '', second = '', third = ''] = apiHosts;
  const old = '198.51.100.13';
  const surroundings = {
    managers: { [`http://${first}:9283`]: managerPage({ m1: first, m2: second, m3: third }) },
    monitors: apiHosts,
    databases: Object.fromEntries(
      [`${third}:6640`, ...apiHosts.flatMap((host) => [`${host}:6641`, `${host}:16642`])].map((address) => [
        address,
        'tcp' as const,
      ]),
    ),
  };
  const sourcesOn = (host: string) => ({
    ceph: {
      managers: [first, second, host].map((one) => `http://${one}:9283`),
      monitors: [first, { name: 'b', addresses: [second] }, `[v2:${host}:3300,v1:${host}:6789]`],
    },
    ovn: {
      northbound: [host, first, second].map((one) => `tcp:${one}:6641`),
      southbound: [first, second, host].map((one) => `tcp:${one}:16642`),
      vswitches: [{ member: 'm3', database: `tcp:${host}:6640` }],
    },
  });
  const initWith = async (sources: object, more = {}) => {
    const lxd = { endpoints: [await startPlatform({})], links: [] };
    const config = configFile(stringify({ sources: { lxd, ...sources } }));
    return (await runInit({ config }, { ...surroundings, ...more }, ['y'])).config.sources;
  };

  test('follow a member, and keep their ports', async () => {
    expect(await initWith(sourcesOn(old))).toMatchObject(sourcesOn(third));
  });

  test('keep an address that still answers', async () => {
    const databases = { ...surroundings.databases, [`${old}:6641`]: 'tcp' };
    expect((await initWith(sourcesOn(old), { databases })).ovn.northbound).toEqual(sourcesOn(old).ovn.northbound);
  });

  test('keep the host name of a standby manager that refuses connections', async () => {
    const { ceph } = sourcesOn('m3.example.net');
    expect((await initWith({ ceph }, { names: { 'm3.example.net': [third] } })).ceph).toEqual(ceph);
  });

  test('keep a server for which nothing else answers', async () => {
    const { ovn } = sourcesOn(old);
    const databases = { [`${first}:6641`]: 'tcp', [`${second}:6641`]: 'tcp' };
    expect((await initWith({ ovn }, { databases })).ovn).toEqual(ovn);
  });
});

describe('after a migration to Incus', () => {
  const resolvers = '    dns: {resolvers: [{names: [_gateway.lxd], servers: [{name: lxdbr0, address: 10.94.0.1}]}]}\n';

  test('the source and the name of the gateway change, and the label of the cluster stays', async () => {
    const { cluster, config: file } = await setUp(resolvers);
    rmSync(join(file, '../alerts'), { recursive: true });
    cluster.state.server = 'incus';
    const { config, folder, output, text } = await runInit(
      { config: file },
      { ...readsSources, resolvers: { '10.94.0.1': ['_gateway.incus'] } },
    );
    expect([Object.keys(config.sources), config.links]).toEqual([
      ['incus', 'probes', 'node', 'dns'],
      { cluster: 'lxd' },
    ]);
    expect(config.sources.dns.resolvers[0].names).toEqual(['_gateway.incus']);
    expect(text).toMatch(/# Mine\..*# the cluster.*# rack 2/s);
    expect(marks(output)).toEqual(['✓ incus', '✓ node']);
    expect(readFileSync(join(folder, 'alerts/prometheus.yml'), 'utf8')).toMatch(/cluster: lxd\n/);
  });

  test('a label of the owner and a domain of the owner stay', async () => {
    const { cluster, config, text } = await setUp(`${resolvers}links: {cluster: home}\n`);
    cluster.state.server = 'incus';
    const result = await runInit({ config }, { resolvers: { '10.94.0.1': ['_gateway.lxd'] } });
    expect(result.text).toBe(text.replace('    lxd:', '    incus:').replace('source: lxd', 'source: incus'));
  });

  test('without consent, nothing changes', async () => {
    const { cluster, config, text } = await setUp();
    cluster.state.server = 'incus';
    await expect(runInit({ config }, {}, ['n'])).rejects.toThrow(
      'was not changed, so rackwatch cannot read the cluster',
    );
    expect(readFileSync(config, 'utf8')).toBe(text);
  });

  test('the socket is replaced, unless LXD still answers on it', async () => {
    const endpoint = await startPlatform({ server: 'incus' });
    const withSocket = (url: string) => configFile(stringify({ sources: { lxd: { endpoints: [url] } } }));
    const { config } = await runInit({ endpoint, config: withSocket('unix:///nowhere/unix.socket') });
    expect(config.sources.incus.endpoints).toEqual([endpoint]);
    const ofRunning = runInit({ endpoint, config: withSocket(await startPlatform({})) });
    await expect(ofRunning).rejects.toThrow('run one rackwatch per cluster');
  });
});

describe('in the demo', () => {
  async function initWith(change: (sources: Record<string, Record<string, unknown>>) => object, bmc?: string) {
    const rack = await startDemoRack();
    onTestFinished(() => rack.close());
    const lxd = { ...rack.sources['lxd'], links: [] };
    const config = configFile(stringify({ sources: { lxd, ...change(rack.sources as never) } }));
    return runInit({ config, ...(bmc && { bmc }) }, { lookups: fakeLookups(readsSources) });
  }

  test('the roles get the AS numbers of the working peers', async () => {
    const { config, output } = await initWith(({ frr }) => ({
      frr: { ...frr, roles: { transit: [64499], host: 64999 } },
    }));
    expect(config.sources.frr.roles).toEqual({ transit: [64500], host: 64513 });
    expect(output).toMatch(/sources\.frr\.roles\.transit +64499 +→ 64500\n.*✓ frr/s);
  });

  test('a BMC gets the name of the only member that has none', async () => {
    const { config } = await initWith(({ bmc = {} }) => {
      const [first, ...others] = bmc['targets'] as object[];
      return { bmc: { ...bmc, targets: [{ ...first, member: 'server-1' }, ...others] } };
    });
    expect(config.sources.bmc.targets[0].member).toBe('abydos');
  });

  test('a silent BMC gets the address that --bmc has found', async () => {
    const { config } = await initWith(({ bmc = {} }) => {
      const defaults = { ...(bmc['defaults'] as object), port: (bmc['targets'] as { port: number }[])[0]?.port };
      const others = ['langara', 'orilla'].map((member) => ({ member, address: 'localhost', user: 'nobody' }));
      return { bmc: { defaults, targets: [{ member: 'abydos', address: '127.0.9.1' }, ...others] } };
    }, '127.0.0.1');
    expect(config.sources.bmc.targets[0]).toEqual({ member: 'abydos', address: '127.0.0.1' });
  });
});
