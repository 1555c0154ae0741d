import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { resolvePaths } from '../../src/config/file-paths.ts';
import { checkConfig, loadConfig } from '../../src/config/load.ts';
import { sources } from '../../src/sources/index.ts';
import { oneSource } from '../cli/program.ts';
import { temporaryFile, temporaryFolder } from '../support/temporary.ts';

function load(config: object) {
  const file = temporaryFile('rackwatch.yaml');
  writeFileSync(file, JSON.stringify({ sources: config }));
  return { loaded: loadConfig(file, sources, []).sources, at: (path: string) => join(dirname(file), path) };
}

test('relative paths of sockets on this host start at the configuration file', () => {
  const routers = [
    { name: 'r1', sockets: 'run/r1' },
    { name: 'r2', sockets: { bgpd: 'run/bgpd.vty', zebra: 'tcp:192.0.2.1:2601', bfdd: '/run/bfdd.vty' } },
  ];
  const servers = [{ name: 'h1', socket: 'h1.sock', master_socket: 'h1.master' }];
  const { at, loaded } = load({
    frr: { routers },
    haproxy: { servers },
    nsd: { servers: [{ name: 'n1', socket: 'n1' }] },
  });
  const sockets = { bgpd: { path: at('run/bgpd.vty') }, zebra: { port: 2601 }, bfdd: { path: '/run/bfdd.vty' } };
  expect(loaded).toMatchObject({
    frr: { routers: [{ sockets: at('run/r1') }, { sockets }] },
    haproxy: { servers: [{ socket: at('h1.sock'), master_socket: at('h1.master') }] },
    nsd: { servers: [{ socket: at('n1') }] },
  });
});

test('an address without tcp: is not taken for a relative path', () => {
  const routers = [{ name: 'r1', sockets: { bgpd: '192.0.2.1:2605' } }];
  expect(() => load({ frr: { routers } })).toThrow(/sources\.frr\.routers\.0\.sockets/);
});

test('the sockets of a router behind SSH need an absolute path', () => {
  const ssh = { address: 'r1', user: 'u', key_file: '/key', host_keys: ['ssh-ed25519 AAAA'], sockets: 'run' };
  expect(() => load({ frr: { routers: [{ name: 'r1', ssh }] } })).toThrow('not an absolute path');
});

interface JsonSchema {
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | false;
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
}

/** The keys whose name or description says that their value is a path. The oracle is the published JSON schema. */
function listPathKeys(
  schema: JsonSchema,
  keys: readonly string[] = [],
  description = schema.description ?? '',
): string[] {
  if (schema.type === 'string') {
    const isPath =
      /(_file|keyring|sockets?|\.conf)$/.test(keys.join('.')) || /\(PEM\)|^Control socket/.test(description);
    return isPath ? [keys.join('.')] : [];
  }
  const children = Object.entries(schema.properties ?? {});
  if (schema.items) children.push(['0', schema.items]);
  if (schema.additionalProperties) children.push(['any', schema.additionalProperties]);
  return [
    ...children.flatMap(([key, child]) => listPathKeys(child, [...keys, key])),
    ...(schema.anyOf ?? []).flatMap((choice) => listPathKeys(choice, keys, choice.description ?? description)),
  ];
}

/** Changes to a folder that has files of the same names as the installation under test. */
function enterOtherInstallation(): void {
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(temporaryFolder());
  writeFileSync('file', 'of another installation');
}

test('every path on this host is relative to the configuration file, whatever the working directory contains', () => {
  enterOtherInstallation();
  const schema = JSON.parse(readFileSync(new URL('../../src/config/rackwatch.schema.json', import.meta.url), 'utf8'));
  const pathKeys = listPathKeys(schema);
  expect(pathKeys.length).toBeGreaterThan(100);
  const isResolved = (key: string) => {
    const config = key
      .split('.')
      .reduceRight<unknown>((value, step) => (step === '0' ? [value] : { [step]: value }), 'file');
    return JSON.stringify(resolvePaths(config, '/office')).includes('"/office/file"');
  };
  // These are paths on a router or in an instance.
  expect(pathKeys.filter((key) => !isResolved(key))).toEqual([
    'sources.frr.routers.0.ssh.sockets',
    'sources.haproxy.socket',
    'sources.haproxy.master_socket',
  ]);
});

test('a missing file is reported, and not replaced by one in the working directory', () => {
  enterOtherInstallation();
  const file = temporaryFile('rackwatch.yaml');
  writeFileSync(file, `notify: [{ webhook: { url_file: file } }]\n${oneSource}`);
  expect(checkConfig(file, sources, []).problems).toEqual([
    expect.stringContaining(`${join(dirname(file), 'file')} does not exist`),
  ]);
});
