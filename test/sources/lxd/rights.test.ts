import { expect, onTestFinished, test, vi } from 'vitest';
import { toWatchedTarget } from '../../../src/checks/watching/targets.ts';
import { factsView } from '../../../src/engine/insight.ts';
import { LxdCluster } from '../../../src/protocols/lxd/cluster.ts';
import { renderScriptlet } from '../../../src/protocols/lxd/scriptlet.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { incus } from '../../../src/sources/lxd/index.ts';
import { listAllNotVerified } from '../../../src/verdict/text/not-verified.ts';
import { findingsOf, inputOf } from '../../checks/judging.ts';
import { oldRecipe } from '../../cli/init/old-recipe.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { collectOnce } from './collect.ts';
import { type Answers, cluster, serveLxd } from './fake-cluster.ts';

const { certificate, fingerprint } = await createIdentity({ commonName: 'rackwatch', usage: 'client' });
const info = cluster['/1.0'] as { environment: object };

const full = { 'core.https_address': ':8443' };
const scriptlet = renderScriptlet([{ name: 'rackwatch-1', fingerprint, read: ['can_view'], exec: [] }]);
const unrouted = { ...full, 'authorization.scriptlet': scriptlet };
const readOnly = { ...unrouted, 'authorization.client.tls': 'scriptlet' };

const extensions = {
  incus: ['authorization_scriptlet', 'authorization_client_routing'],
  lxd: ['access_management_tls'],
};

/** The mock listens on a unix socket, so the client has to pretend that it uses a certificate. */
function withCertificate(server: 'lxd' | 'incus', config: object, restricted = false): Answers {
  vi.spyOn(LxdCluster.prototype, 'usesSocket', 'get').mockReturnValue(false);
  vi.spyOn(LxdCluster.prototype, 'clientCertificate', 'get').mockReturnValue(certificate);
  onTestFinished(() => void vi.restoreAllMocks());
  const environment = { ...info.environment, server };
  return {
    ...cluster,
    '/1.0': { ...info, api_extensions: extensions[server], auth_user_name: fingerprint, config, environment },
    [`/1.0/certificates/${fingerprint}`]: { restricted, projects: ['web'] },
  };
}

test.each([
  ['lxd', full, false, /has write access: to replace it with a read-only key, run "rackwatch init --read-only"$/],
  ['incus', full, false, /has write access: .*"rackwatch init --read-only"$/],
  ['incus', unrouted, false, /has write access \(Incus does not apply .*"rackwatch init --read-only"$/],
  ['incus', readOnly, false, /^this identity can only read [^:]*$/],
  [
    'incus',
    { ...readOnly, 'authorization.scriptlet': oldRecipe(fingerprint) },
    false,
    /can lift this limit.*--read-only/,
  ],
  ['incus', {}, false, /may have write access/],
  ['incus', {}, true, /can change everything in its projects \(web\)/],
] as const)('doctor says what the identity can do on %s: case %#', async (server, config, restricted, advice) => {
  const http = await serveLxd(withCertificate(server, config, restricted));
  const client = new LxdCluster({ endpoints: [http.endpoint], maxBodyBytes: 1e6 });
  const description = await incus.describe?.({ client, scope: 'cluster', signal: generousTimeout() });
  expect(description?.advice).toEqual([expect.stringMatching(advice)]);
  await client.close();
  await http.close();
});

async function judge(...args: Parameters<typeof collectOnce>) {
  const { views } = await collectOnce(...args);
  const given = { facts: factsView(views), targets: views.map(toWatchedTarget(new Map())) };
  const failing = findingsOf({}, given).filter(({ check }) => check === 'RackwatchCollectorFailing');
  return {
    failing: failing.map(({ subject }) => subject.keys[2]),
    notMonitored: JSON.stringify(listAllNotVerified(inputOf({}, given))),
  };
}

const paths = {
  warnings: '/1.0/warnings?recursion=1',
  events: 'events',
  certificates: '/1.0/certificates?recursion=1',
};

test.each([
  ['warnings', 403, false, readOnly, false],
  ['events', 403, false, readOnly, false],
  ['warnings', 403, false, {}, true],
  ['events', 403, true, {}, true],
  ['warnings', 403, true, full, false],
  ['warnings', 500, true, readOnly, false],
  ['certificates', 403, true, readOnly, false],
] as const)('%s with status %d are a fault: %s (case %#)', async (collector, status, isFault, config, restricted) => {
  const answers = { ...withCertificate('incus', config, restricted), [paths[collector]]: status };
  const { failing, notMonitored } = await judge(answers, '', 'incus');
  expect(failing.includes(collector)).toBe(isFault);
  expect(notMonitored.includes('the server withholds them')).toBe(!isFault);
});

test('an LXD viewer should get the warnings, so their refusal is a fault', async () => {
  const viewer = { fine_grained: true, effective_permissions: [{ entitlement: 'viewer', url: '/1.0' }] };
  const answers = { ...withCertificate('lxd', {}), '/1.0/auth/identities/current': viewer, [paths.warnings]: 403 };
  expect((await judge(answers)).failing).toContain('warnings');
});

test.each([
  [true, readOnly],
  [false, unrouted],
])('the missing events are listed without the collector warnings: %s', async (isListed, config) => {
  const { notMonitored } = await judge(
    withCertificate('incus', config),
    '    collectors: { warnings: false }',
    'incus',
  );
  expect(notMonitored.includes('cannot tell a crash from a requested stop')).toBe(isListed);
});

test('a scriptlet that allows the events does not list them as missing, although it refuses the warnings', async () => {
  const entry = { name: 'rackwatch-1', fingerprint, read: ['can_view' as const, 'can_view_events' as const], exec: [] };
  const config = { ...readOnly, 'authorization.scriptlet': renderScriptlet([entry]) };
  const { notMonitored } = await judge({ ...withCertificate('incus', config), [paths.warnings]: 403 }, '', 'incus');
  expect(notMonitored).toContain('the data of warnings');
  expect(notMonitored).not.toContain('cannot tell a crash from a requested stop');
});
