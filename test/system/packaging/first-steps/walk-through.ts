import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished } from 'vitest';
import { createIdentity } from '../../../../src/self-signed.ts';
import { firstDialogue, keepFullAccess, PASSWORD, readLogin, TOPIC } from '../../../cli/init/first-dialogue.ts';
import { block } from '../../../docs/recipes.ts';
import { openHttpSink } from '../../../support/labs/http-sink.ts';
import { openInbox } from '../../../support/labs/inbox.ts';
import { until } from '../../../support/labs/lab.ts';
import { expectPagesWithFiles, fetchText } from '../../../support/page-files.ts';
import { bootMonitoringHost, type Dialogue, type MonitoringHost, type Network } from './monitoring-host.ts';

export interface Setup {
  readonly tree: string;
  readonly network: Network;
  /** Address of this machine on that network. */
  readonly ownAddress: string;
  /** Runs shell commands with the client of the cluster. */
  readonly onCluster: (commands: string) => Promise<string>;
  readonly tokenCommand: string;
  readonly stopCommands: string;
  /** Installs rackwatch, runs `init` and starts all services. Returns the screen of `init`, and the folder for later commands. */
  readonly start: (host: MonitoringHost, dialogue: Dialogue) => Promise<{ screen: string; cwd: string }>;
}

/** The installation of ca-certificates reads this folder. */
export const AUTHORITIES = '/usr/local/share/ca-certificates';

/** A mail server with a login and a certificate that the host trusts, and a webhook. */
async function openReceivers(host: MonitoringHost, address: string) {
  const identity = await createIdentity({ commonName: 'mail', usage: 'server', hosts: [address] });
  const authorities = host.hostPath(AUTHORITIES);
  mkdirSync(authorities, { recursive: true });
  writeFileSync(`${authorities}/mail.crt`, identity.certificate);
  const inbox = await openInbox({ ...identity, user: 'ops', password: PASSWORD, host: address });
  const sink = await openHttpSink(address);
  onTestFinished(() => inbox.close().then(sink.close));
  const dialogue = firstDialogue(`${address}:${inbox.smtpPort}`, sink.url);
  return { inbox, sink, dialogue };
}

/** Follows docs/quick-start.md from the token to the messages about a stopped instance. */
export async function walkThrough({ network, onCluster, ownAddress, start, stopCommands, tokenCommand, tree }: Setup) {
  const host = await bootMonitoringHost(tree, network);
  onTestFinished(host.stop);
  const { dialogue, inbox, sink } = await openReceivers(host, ownAddress);
  const token = (await onCluster(tokenCommand)).trim().split('\n').at(-1) ?? '';
  const { cwd, screen } = await start(host, [['Token', token], keepFullAccess, ...dialogue]);
  expect([screen.includes(token.slice(0, 30)), screen.includes(PASSWORD)]).toEqual([false, false]);
  const url = `http://${network.address}:9947`;
  expect(screen).toContain(`${url}/`);
  const login = readLogin(screen);
  await until(async () => (await fetchText(`${url}/instances`, login)).includes('canary'), {
    what: 'the page shows the cluster',
  });
  await expectPagesWithFiles((path) => fetchText(url + path, login));
  expect((await fetch(`${url}/metrics`)).status).toBe(401);

  // `run` rejects unless the exit code is 0.
  await host.run(block('sh', /^sudo rackwatch rehearse Outage$/m), cwd);
  expect(inbox.mails.map(({ subject }) => subject)).toContainEqual(expect.stringContaining('Outage'));

  await onCluster(stopCommands);
  const status = () => host.run(`${block('sh', /^sudo rackwatch status$/m).trim()} || echo "exit $?"`, cwd);
  await until(async () => /InstanceDown instance\.default\.canary\n.*exit 1\n$/s.test(await status()), {
    what: 'status',
    everyMs: 3000,
    timeoutMs: 180_000,
  });

  const mail = await until(() => inbox.mails.find(({ text }) => text.includes('canary')), {
    what: 'a mail',
    timeoutMs: 720_000,
  });
  const posted = await until(() => sink.requests.find(({ body }) => body.includes('canary')), { what: 'a webhook' });
  const readTopic = async () => (await host.readTopic(TOPIC)).find(({ message }) => message.includes('canary'));
  const { message, title } = await until(readTopic, { what: 'a message of ntfy' });
  expect(title).toBe(mail.subject);
  const runbook = `${url}/runbooks/InstanceDown.md`;
  for (const text of [mail.text, posted.body, message]) expect(text).toContain(runbook);
  expect(await fetchText(runbook, login)).toContain('Diagnosis');
  const [, card = 'no link'] = /^Open or accept: (\S+)$/m.exec(message) ?? [];
  expect(mail.text).toContain(card);
  // Of several faults of one kind, the title and the link have the first.
  const [name] = title.replace(/^default\//, '').split(' ');
  expect(await fetchText(card, login)).toMatch(new RegExp(`(lxc|incus) start ${name}\\b.*Until morning`, 's'));
  expect(mail.text + mail.html).not.toMatch(/Silence|\(or incus\)/);
  const readChecksums = () => readFileSync(host.hostPath('/etc/prometheus/rackwatch-checksums.json'), 'utf8');
  const checksums = readChecksums();
  await host.run(block('sh', /^sudo rackwatch configure\n$/), cwd);
  expect(readChecksums()).toBe(checksums);
  return { host, login, network, tree };
}

export type Installation = Awaited<ReturnType<typeof walkThrough>>;
