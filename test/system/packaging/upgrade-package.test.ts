import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { crash, start } from '../../alerts/messages/play.ts';
import { listFiles } from '../../cli/configure/folder.ts';
import { editFile } from '../../cli/configure/installation.ts';
import { adapt, block } from '../../docs/recipes.ts';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { eventually } from '../../support/eventually.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { importDashboards, listFilledGraphs } from './imported-dashboards.ts';
import { installSite, type Site } from './notified-site.ts';
import { buildPackages, buildReleasedPackage } from './packages.ts';
import { readArchive, readHistory } from './stored-state.ts';

// The commands of docs/upgrading.md with both Debian packages, while a member is dead.

const [INSTALL = '', CONFIGURE = ''] = block('sh', /^sudo apt install \.\/rackwatch_0\.10/).split('\n');

const ALERTMANAGER_FILE = '/etc/prometheus/alertmanager.yml';
const PROMETHEUS_FILE = '/etc/prometheus/prometheus.yml';
const STATE_FOLDER = '/var/lib/rackwatch';
const DEAD_MEMBER = 'langara';
const [ACCEPTED, ACCEPTED_UNTIL_END, PLANNED] = ['home/photos', 'games/factorio', 'chat/matrix'];
const SUPPLY = { inDemo: 'abydos/PS2', thing: 'supply.abydos.10.2', check: 'BmcPsuFailed' };
const POLL_MS = 1000;

const thingOf = (instance: string): string => `instance.${instance.replace('/', '.')}`;

/** The edit of the operator. It also repeats the message about the open outage in each state. */
const edit = (text: string): string => text.replaceAll(/(?<=(group_wait|group_interval|repeat_interval): )\w+/g, '2s');

async function findFault(site: Site, name: string) {
  const findings = (await site.readVerdict()).parts.flatMap((part) => part.findings);
  const found = findings.find(
    ({ check, name: faulty, thing }) =>
      [faulty, thing].includes(name) && /^(MemberOffline|InstanceDown|InstanceEnded|BmcPsuFailed)/.test(check),
  );
  if (!found || found.isPending || found.isUnconfirmed) throw new Error(`${name} has no confirmed fault`);
  return { sinceMs: found.sinceMs, acceptedUntilMs: found.acceptedUntilMs };
}

async function accept(site: Site, name: string, args: string): Promise<void> {
  await eventually(() => findFault(site, name), POLL_MS);
  await eventually(() => site.inside(`rackwatch accept ${args}`), POLL_MS);
  await eventually(async () => expect((await findFault(site, name)).acceptedUntilMs).toBeDefined(), POLL_MS);
}

async function crashAndAccept(site: Site, instance: string, until: string): Promise<void> {
  crash(instance)(site.state);
  await accept(site, instance, `${instance} --until ${until}`);
}

async function crashAndRepair(site: Site, instance: string): Promise<void> {
  crash(instance)(site.state);
  await eventually(() => findFault(site, instance), POLL_MS);
  start(instance)(site.state);
  const ended = expect.objectContaining({ thing: thingOf(instance), toMs: expect.any(Number) });
  await eventually(() => expect(readHistory(site.hostPath(STATE_FOLDER))).toContainEqual(ended), POLL_MS);
}

async function readStored(site: Site) {
  const folder = site.hostPath(STATE_FOLDER);
  return {
    faults: await Promise.all([DEAD_MEMBER, ACCEPTED, SUPPLY.thing].map((name) => findFault(site, name))),
    archive: readArchive(folder),
    history: readHistory(folder),
  };
}

/** An open alert keeps firing for minutes without its series, so only a new fault proves that the chain works. */
async function expectNewFaultSent(site: Site, instance: string): Promise<void> {
  crash(instance)(site.state);
  await eventually(() => expect(site.listTitles().join('\n')).toContain(basename(instance)));
  start(instance)(site.state);
}

/** Also checks the messages since the last call: none ends the outage, and none is about a muted fault. */
async function expectOutageSent(site: Site): Promise<void> {
  const ofOutage = (name: string, status: string) =>
    expect.objectContaining({ status, labels: expect.objectContaining({ alertname: name, member: DEAD_MEMBER }) });
  for (const name of ['MemberOffline', 'Outage'])
    expect(site.listAlerts()).not.toContainEqual(ofOutage(name, 'resolved'));
  const sent = JSON.stringify(site.listAlerts().map(({ labels }) => labels));
  for (const muted of [ACCEPTED, PLANNED, SUPPLY.check]) expect(sent).not.toContain(basename(muted));
  site.forgetMessages();
  await eventually(() => {
    expect(site.listAlerts()).toContainEqual(ofOutage('Outage', 'firing'));
    expect(site.listTitles()).toContainEqual(expect.stringMatching(`^(?!Resolved).*${DEAD_MEMBER} is `));
  });
}

/** Runs a command, and expects the messages and all that was stored before. */
async function step(site: Site, command: string, newFault: string): Promise<void> {
  const before = await readStored(site);
  await site.inside(command);
  await expectNewFaultSent(site, newFault);
  await expectOutageSent(site);
  const now = await eventually(() => readStored(site), POLL_MS);
  expect(now.faults).toEqual(before.faults);
  expect(now.archive).toEqual(expect.arrayContaining([...before.archive]));
  for (const { check, fromMs, thing, toMs } of before.history)
    if (toMs) expect(now.history).toContainEqual(expect.objectContaining({ check, thing, fromMs, toMs }));
  expect(listFiles(site.hostPath(STATE_FOLDER)).join()).not.toContain('.invalid-');
  expect(readFileSync(site.hostPath(ALERTMANAGER_FILE), 'utf8')).toContain('repeat_interval: 2s');
}

async function runOldRelease(site: Site): Promise<void> {
  editFile(site.hostPath(ALERTMANAGER_FILE), edit);
  editFile(site.hostPath('/etc/default/rackwatch'), () => 'ARGS="--listen 0.0.0.0:9947"\n');
  site.state.faults.failedSupplies.add(SUPPLY.inDemo);
  await site.inside('systemctl stop prometheus; systemctl restart rackwatch');
  await site.expectPages();
  // Any later, and it would share the history entry of an accepted crash.
  await crashAndRepair(site, 'home/media');
  await crashAndAccept(site, ACCEPTED, '2999-12-31');
  await accept(site, SUPPLY.thing, `${SUPPLY.check} ${SUPPLY.thing} --until 2999-12-31`);
  await site.inside(`rackwatch accept --planned ${PLANNED} --until 2h`);
  await crashAndAccept(site, ACCEPTED_UNTIL_END, 'end');
  await site.inside('systemctl restart prometheus prometheus-alertmanager');
  site.state.kill(DEAD_MEMBER);
  await expectNewFaultSent(site, 'web/blog');
  await expectOutageSent(site);
  crash(PLANNED)(site.state);
  // The archive is written at the exit.
  await site.inside('systemctl restart rackwatch');
  await eventually(async () => expect((await readStored(site)).archive.join()).toContain('media'), POLL_MS);
}

/** The new release refuses the open port of the old one, whose process has lost its files. */
async function expectRefusedUpgrade(site: Site, install: string): Promise<void> {
  const readPid = () => site.inside('systemctl show -P MainPID rackwatch');
  const pid = await readPid();
  await expect(site.inside(`${install} 2>&1`)).rejects.toThrow(/keeps running.*needs a login.*dpkg --configure -a/s);
  await step(site, 'systemctl start rackwatch-health', 'infra/mail');
  await site.expectPages();
  expect(await readPid()).toBe(pid);
  editFile(site.hostPath('/etc/rackwatch/rackwatch.yaml'), (text) => `${text}login: none\n`);
}

const expectApplied = (site: Site, isApplied: boolean) =>
  eventually(async () => {
    const checks = (await site.readVerdict()).parts.flatMap(({ findings }) => findings.map(({ check }) => check));
    expect(checks.includes('ConfigurationNotApplied')).toBe(!isApplied);
  }, POLL_MS);

const askWithoutLogin = () =>
  Promise.all([9090, 9093].map(async (port) => (await fetch(`http://127.0.0.1:${port}/metrics`)).status));

const readMutes = async (site: Site) => ({
  acceptedUntilEnd: await findFault(site, ACCEPTED_UNTIL_END),
  plannedWork: (await site.readVerdict()).plannedWork?.map(({ name, untilMs }) => ({ name, untilMs })),
});

describeLab(['monitoring host', 'debian package'], () => {
  test('the latest release upgrades with nothing lost, and notifies in each state', {
    timeout: 1_800_000,
  }, async () => {
    const [old, { deb }] = await Promise.all([buildReleasedPackage(LATEST_RELEASE), buildPackages()]);
    const site = await installSite(old, deb);
    await runOldRelease(site);
    const mutes = await readMutes(site);
    expect(mutes.plannedWork).toMatchObject([{ name: PLANNED }]);
    const dashboards = importDashboards(site);
    const oldGraphs = await eventually(async () => {
      const graphs = await listFilledGraphs(dashboards);
      expect(graphs).toContainEqual(expect.stringMatching(/^rackwatch-instance: CPU/));
      return graphs;
    }, POLL_MS);

    const install = adapt(INSTALL, { 'rackwatch_0.10.*.deb': basename(deb) });
    await expectRefusedUpgrade(site, install);
    await step(site, install, 'web/wiki');
    expect(await site.inside('find /usr/share/rackwatch/dist -type l -o -name previous-chunks')).toBe('');
    await expectApplied(site, false);
    // An edited prometheus.yml cannot send the logins, so they wait until the operator has taken over the new one.
    editFile(site.hostPath(PROMETHEUS_FILE), (text) => `${text}# edited\n`);
    await step(site, `${CONFIGURE} || test -e ${PROMETHEUS_FILE}.new`, 'home/media');
    expect(await askWithoutLogin()).toEqual([200, 200]);
    await step(site, `mv ${PROMETHEUS_FILE}.new ${PROMETHEUS_FILE}\n${CONFIGURE}`, 'infra/vault');
    await expectApplied(site, true);
    expect(await askWithoutLogin()).toEqual([401, 401]);
    const password = readFileSync(site.hostPath('/etc/rackwatch/secrets/metrics.password'), 'utf8').trim();

    await eventually(async () => {
      const graphs = await listFilledGraphs(dashboards, `rackwatch-metrics:${password}`);
      expect(oldGraphs.filter((graph) => !graphs.includes(graph))).toEqual([]);
    }, POLL_MS);
    expect(await readMutes(site)).toEqual(mutes);
    expect(await site.inside('journalctl -u rackwatch')).not.toMatch(/cannot read the|cannot be read|skipping records/);
  });
});
