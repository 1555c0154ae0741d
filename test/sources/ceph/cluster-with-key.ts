import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { type FakeCephMonitor, fakeKeyring, startFakeCephMonitor } from '../../support/fakes/ceph-cluster.ts';
import { type FakeManager, startFakeManager } from '../../support/fakes/ceph-manager.ts';
import { type WatchedCeph, watchCeph } from './page.ts';

export type Answers = Record<string, unknown>;

export const fixture = (name: string) => readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8');
const recorded = (release: string): Answers =>
  JSON.parse(fixture(`protocols/ceph-monitor/fixtures/answers-${release}.json`)) as Answers;
export const pacific = fixture('sources/ceph/fixtures/16.2.15/manager.prom');

interface Cluster {
  readonly watched: WatchedCeph;
  readonly monitors: readonly FakeCephMonitor[];
  readonly manager: FakeManager;
  /** Responses of the monitors from now on. A command without a response hangs. */
  answers: Answers;
}

/** Starts three monitors with the recorded responses of a release and a manager with this page, and watches them. */
export async function start(
  release: string,
  changes: Readonly<Record<string, unknown>> = {},
  body: string | undefined = undefined,
): Promise<Cluster> {
  const folder = mkdtempSync(join(tmpdir(), 'ceph-monitors-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const keyring = join(folder, 'keyring');
  writeFileSync(keyring, fakeKeyring);
  const manager = await startFakeManager(body === undefined ? { kind: 'starting' } : { kind: 'active', body });
  const tickets = new Map();
  const monitors = await Promise.all([0, 1, 2].map(() => startFakeCephMonitor(tickets)));
  for (const { close } of [manager, ...monitors]) onTestFinished(() => close());
  const addresses = monitors.map(({ port }, i) => ({ name: 'abc'[i], addresses: [`v2:127.0.0.1:${port}`] }));
  const config = { managers: [manager.url], monitors: addresses, monitor_keyring: keyring, timeout: '5m', ...changes };
  const watched = watchCeph(config);
  onTestFinished(() => watched.close());
  const cluster: Cluster = { watched, monitors, manager, answers: recorded(release) };
  for (const { options } of monitors) {
    options.reply = ({ prefix = '', detail }) => {
      const answer = cluster.answers[detail ? `${prefix} ${detail}` : prefix];
      return answer === undefined ? undefined : { code: 0, status: '', output: JSON.stringify(answer) };
    };
  }
  return cluster;
}
