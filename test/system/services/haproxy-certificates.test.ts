import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { factsView } from '../../../src/engine/insight.ts';
import { listUnreported } from '../../../src/model/watching/unreported.ts';
import { readCertificates } from '../../../src/protocols/control/haproxy-certificates.ts';
import { haproxyProgram } from '../../../src/protocols/control/haproxy-channel.ts';
import { ControlSocket } from '../../../src/protocols/control/socket.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { haproxyFacts } from '../../../src/sources/haproxy/facts.ts';
import { haproxy } from '../../../src/sources/haproxy/index.ts';
import { findingsOf } from '../../checks/judging.ts';
import { openSource } from '../../sources/open-source.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { freePort } from '../../support/free-port.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { temporaryFolder } from '../../support/temporary.ts';

async function issue(validDays: number) {
  const { certificate, key } = await createIdentity({
    commonName: 'a.example',
    usage: 'server',
    ageDays: 90 - validDays,
    validDays,
  });
  const fingerprint = new X509Certificate(certificate).fingerprint.replaceAll(':', '').toLowerCase();
  return { pem: certificate + key, fingerprint };
}

const configOf = (folder: string, port: number) => `global
  maxconn 50
  stats socket ${folder}/admin level admin
  stats socket ${folder}/user level user
  stats socket ipv4@127.0.0.1:${port} level operator
frontend https
  timeout client 5s
  bind ${folder}/https ssl crt certificates
`;

/** Starts a HAProxy that has the same certificate in all these files. */
async function start(files: readonly string[], pem: string) {
  const [folder, port] = [temporaryFolder(), await freePort()];
  const [socket, master_socket] = [join(folder, 'admin'), join(folder, 'master')];
  mkdirSync(join(folder, 'certificates'));
  for (const file of files) writeFileSync(join(folder, file), pem);
  writeFileSync(join(folder, 'haproxy.cfg'), configOf(folder, port));
  const daemon = spawn('haproxy', ['-db', '-f', 'haproxy.cfg'], { cwd: folder, stdio: 'ignore' });
  const exited = once(daemon, 'exit');
  const source = openSource(haproxy, {
    servers: [
      { name: 'local', socket, master_socket },
      { name: 'tcp', address: '127.0.0.1', port },
      { name: 'user', socket: join(folder, 'user'), master_socket },
    ],
  });
  onTestFinished(async () => {
    daemon.kill();
    await Promise.all([exited, source.close()]);
  });
  const send = async (command: string) => (await new ControlSocket({ socket }, [command]).ask(generousTimeout())).text;
  await until(() => send('show info').catch(() => false), { what: 'HAProxy answers' });
  const [perl = '', ...args] = haproxyProgram({ socket, masterSocket: master_socket });
  const read = async () => {
    const { failures, views } = await source.scrape();
    expect(failures).toEqual({});
    return factsView(views);
  };
  return { send, read, readByPerl: async () => [...readCertificates(await run(perl, args)).values()] };
}

describeLab('haproxy', () => {
  test('an expired certificate is an outage until its renewal is committed', async () => {
    const [expired, renewed] = [await issue(-2), await issue(89)];
    const { read, send } = await start(['certificates/a.pem'], expired.pem);
    const judge = async () => findingsOf({}, { facts: await read(), nowMs: Date.now() });
    await send('new ssl cert empty.pem');
    await send(`set ssl cert certificates/a.pem <<\n${renewed.pem}`);
    expect(await judge()).toMatchObject([{ state: 'broken', thing: `certificate.served.${expired.fingerprint}` }]);
    await send('commit ssl cert certificates/a.pem');
    expect(await judge()).toEqual([]);
    expect(listUnreported(await read())).toMatchObject([{ target: 'user', subject: 'certificates' }]);
  });

  test('each type of access reads a thousand files with any names, during a transaction', async () => {
    const odd = ['a;disable frontend https', 'b\\;disable frontend https', 'c\\', 'd<<', 'e\tü "$x\'', '*.example'];
    const files = [...odd, ...Array.from({ length: 995 }, (_, n) => `site${1000 + n}.pem`)]
      .map((name) => `certificates/${name}`)
      .sort();
    const { fingerprint, pem } = await issue(80);
    const { read, readByPerl, send } = await start(files, pem);
    await send(`set ssl cert certificates/site1000.pem <<\n${(await issue(89)).pem}`);
    expect(await readByPerl()).toMatchObject(files.slice(0, 1000).map((file) => ({ file, fingerprint })));
    // The two readers compete for HAProxy's lock, so one cycle can miss a file.
    const countComplete = async () =>
      (await read()).of(haproxyFacts).filter(({ facts }) => facts.certificates?.length === 1000).length;
    await until(async () => (await countComplete()) === 2, { what: 'both have read all files' });
    const [local, tcp] = (await read()).of(haproxyFacts);
    for (const balancer of [local, tcp]) {
      expect(balancer?.facts.unreadCertificates).toEqual(files.slice(1000));
      expect(balancer?.facts.certificates).toHaveLength(1000);
    }
    expect(await send('show stat')).toMatch(/^https,FRONTEND,.*,OPEN,/m);
  });
});
