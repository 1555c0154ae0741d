import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { crash, start } from '../../alerts/messages/play.ts';
import { listFiles } from '../../cli/configure/folder.ts';
import { editFile } from '../../cli/configure/installation.ts';
import { adapt, block, listBlocks } from '../../docs/recipes.ts';
import { LATEST_RELEASE, LATEST_VERSION } from '../../released/releases.ts';
import { eventually } from '../../support/eventually.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { importDashboards, listFilledGraphs } from './imported-dashboards.ts';
import { installSite, type Site } from './notified-site.ts';
import { followPrintedSteps } from './own-prometheus.ts';
import { buildPackages, buildReleasedPackage } from './packages.ts';
import { readArchive, readHistory } from './stored-state.ts';

// The upgrade steps of the changelog with both Debian packages, while a member is dead.

const changelog = readFileSync(new URL('../../../CHANGELOG.md', import.meta.url), 'utf8');
const [BACKUP = '', INSTALL = '', CONFIGURE = ''] = listBlocks(changelog, 'sh').map((text) => text.trim());
const GO_BACK = block('sh', /^sudo apt install --allow-downgrades /m);

const ALERTMANAGER_FILE = '/etc/prometheus/alertmanager.yml';
const PROMETHEUS_FILE = '/etc/prometheus/prometheus.yml';
const STATE_FOLDER = '/var/lib/rackwatch';
const DEAD_MEMBER = 'langara';
const [ACCEPTED, ACCEPTED_UNTIL_END, PLANNED] = ['home/photos', 'games/factorio', 'chat/matrix'];
const SUPPLY = { inDemo: 'abydos/PS2', thing: 'supply.abydos.10.2', check: 'BmcPsuFailed' };
const PENDING = 'StoragePoolNearlyFull';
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
  await eventually(() => expect(JSON.stringify(site.listAlerts())).toContain(basename(instance)));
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
    expect(JSON.stringify(site.listAlerts())).toContain(`${DEAD_MEMBER} is `);
  });
}

type Stored = Awaited<ReturnType<typeof readStored>>;

/** Expects all that was stored before the step. */
async function step(site: Site, act: () => Promise<unknown>): Promise<void> {
  const before = await readStored(site);
  await act();
  await expectStored(site, before);
}

async function expectStored(site: Site, before: Stored): Promise<void> {
  const now = await eventually(() => readStored(site), POLL_MS);
  expect(now.faults).toEqual(before.faults);
  expect(now.archive).toEqual(expect.arrayContaining([...before.archive]));
  for (const { check, fromMs, thing, toMs } of before.history)
    if (toMs) expect(now.history).toContainEqual(expect.objectContaining({ check, thing, fromMs, toMs }));
  expect(listFiles(site.hostPath(STATE_FOLDER)).join()).not.toMatch(/\.(invalid|unreadable)-/);
  expect(readFileSync(site.hostPath(ALERTMANAGER_FILE), 'utf8')).toContain('repeat_interval: 2s');
}

async function runOldRelease(site: Site): Promise<void> {
  editFile(site.hostPath('/etc/default/rackwatch'), () => 'ARGS="--listen 0.0.0.0:9947"\n');
  site.state.faults.failedSupplies.add(SUPPLY.inDemo);
  site.state.faults.localPoolRatios.set('abydos', 0.9);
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
  await step(site, async () => {
    await site.inside('systemctl start rackwatch-health');
    await expectNewFaultSent(site, 'infra/mail');
    await expectOutageSent(site);
  });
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

/** The old rules can't read the new process, and must say so. Their five minutes are left out. */
async function expectOutdatedRulesSent(site: Site, rulesFolder: string): Promise<void> {
  const file = site.hostPath(`${rulesFolder}/rackwatch.yml`);
  const original = readFileSync(file, 'utf8');
  editFile(file, (text) => adapt(text, { 'for: 5m # an upgrade': 'for: 0s # an upgrade' }));
  await site.inside('systemctl reload prometheus');
  const labels = expect.objectContaining({ alertname: 'RackwatchTooOld', severity: 'critical' });
  await eventually(() => expect(site.listAlerts()).toContainEqual(expect.objectContaining({ labels })));
  editFile(file, () => original);
}

/** With the new rules, the open outage is sent again, and so is a new fault. The pending alert has kept its delay. */
async function expectAlerting(site: Site, newFault: string, upgradedAtMs: number): Promise<void> {
  await expectNewFaultSent(site, newFault);
  const labels = expect.objectContaining({
    alertname: 'Outage',
    member: DEAD_MEMBER,
    ruleset: 'rackwatch',
    alert_id: expect.any(String),
  });
  await eventually(() =>
    expect(site.listAlerts()).toContainEqual(expect.objectContaining({ status: 'firing', labels })),
  );
  // An outage that was accepted in the last three minutes still fires, so that its closing message can say so.
  const open = site.listAlerts().filter(({ annotations }) => !annotations['end_reason']?.startsWith('accepted until'));
  const sent = JSON.stringify(open.map((alert) => alert.labels));
  for (const muted of [ACCEPTED, PLANNED, SUPPLY.check, PENDING]) expect(sent).not.toContain(basename(muted));
  const { atMs, pendingAlerts } = JSON.parse(readFileSync(site.hostPath(`${STATE_FOLDER}/state.json.verdict`), 'utf8'));
  const { pendingMs } = pendingAlerts.find(({ alert }: { alert: string }) => alert === PENDING);
  expect(atMs - pendingMs).toBeLessThan(upgradedAtMs);
}

/** Follows the changelog up to the new package. @returns the time at which that began */
async function installNewRelease(site: Site, deb: string, rulesFolder: string): Promise<number> {
  const beganAtMs = Date.now();
  await site.inside(BACKUP);
  expect(await site.inside('stat -c %a /root/*.tar.gz; tar tf /root/*.tar.gz')).toMatch(
    /^600\n.*rackwatch\.yaml.*state\.json/s,
  );
  const install = adapt(INSTALL, { 'rackwatch_0.10.*.deb': basename(deb) });
  await expectRefusedUpgrade(site, install);
  await step(site, async () => {
    await site.inside('dpkg --configure -a');
    await expectOutdatedRulesSent(site, rulesFolder);
  });
  return beganAtMs;
}

async function expectNothingLost(site: Site, mutes: Awaited<ReturnType<typeof readMutes>>): Promise<void> {
  expect(mutes.plannedWork).toMatchObject([{ name: PLANNED }]);
  expect(await readMutes(site)).toEqual(mutes);
  expect(await site.inside('journalctl -u rackwatch')).not.toMatch(/cannot read the|cannot be read|skipping records/);
}

async function askPrometheus<Data>(path: string): Promise<Data> {
  const response = await fetch(`http://127.0.0.1:9090/api/v1/${path}`);
  return ((await response.json()) as { data: Data }).data;
}

async function listLoadedRules(): Promise<readonly string[]> {
  const { groups } = await askPrometheus<{ groups: { file: string; rules: { query: string }[] }[] }>('rules');
  return groups.flatMap(({ file, rules }) => rules.map(({ query }) => `${file}: ${query}`));
}

/** Prometheus keeps targets and alerts in memory, so none of these are from before its restart. */
async function expectOldReleaseMonitors(site: Site, rules: readonly string[]): Promise<void> {
  expect(/^rackwatch_build_info.*\bversion="(.+?)"/m.exec(await site.get('/metrics'))?.[1]).toBe(LATEST_VERSION);
  await eventually(async () => {
    expect(await askWithoutLogin()).toEqual([200, 200]);
    expect(await listLoadedRules()).toEqual(rules);
    const { activeTargets } = await askPrometheus<{ activeTargets: object[] }>('targets');
    for (const scrapePool of ['rackwatch', 'alertmanager'])
      expect(activeTargets).toContainEqual(expect.objectContaining({ scrapePool, health: 'up' }));
    const { alerts } = await askPrometheus<{ alerts: { labels: object }[] }>('alerts');
    expect(alerts.map(({ labels }) => labels)).toContainEqual(expect.objectContaining({ member: DEAD_MEMBER }));
  }, POLL_MS);
}

const buildBoth = () => Promise.all([buildReleasedPackage(LATEST_RELEASE), buildPackages()]);

describeLab(['monitoring host', 'debian package'], () => {
  test('the full Debian setup upgrades with nothing lost, is never silent, and can go back', {
    timeout: 1_800_000,
  }, async () => {
    const [old, { deb }] = await buildBoth();
    const site = await installSite(['ntfy', 'webhook'], old, deb);
    await site.inside('rackwatch configure --for debian');
    editFile(site.hostPath(ALERTMANAGER_FILE), edit);
    await runOldRelease(site);
    const mutes = await readMutes(site);
    const dashboards = importDashboards(site);
    const oldGraphs = await eventually(async () => {
      const graphs = await listFilledGraphs(dashboards);
      expect(graphs).toContainEqual(expect.stringMatching(/^rackwatch-instance: CPU/));
      return graphs;
    }, POLL_MS);
    const backedUp = await readStored(site);
    const oldRules = await listLoadedRules();
    expect(oldRules.join()).toContain('/etc/prometheus/rules/lxd.yml');

    const upgradedAtMs = await installNewRelease(site, deb, '/etc/prometheus/rules');
    expect(await site.inside('find /usr/share/rackwatch/dist -type l -o -name previous-chunks')).toBe('');
    await expectApplied(site, false);
    // An edited prometheus.yml neither loads faults.yml, which an alert says, nor sends the logins, so they wait for the new one.
    editFile(site.hostPath(PROMETHEUS_FILE), (text) => `${text}# edited\n`);
    await step(site, async () => {
      await expect(site.inside(`${CONFIGURE} 2>&1`)).rejects.toThrow('prometheus.yml.new');
      const readAlerts = async () => (await fetch('http://127.0.0.1:9090/api/v1/alerts')).text();
      await eventually(async () => expect(await readAlerts()).toContain('RackwatchRulesOutdated'), POLL_MS);
    });
    expect(await askWithoutLogin()).toEqual([200, 200]);
    await step(site, async () => {
      await site.inside(
        `mv ${PROMETHEUS_FILE}.new ${PROMETHEUS_FILE}\nmv ${ALERTMANAGER_FILE}.new ${ALERTMANAGER_FILE} || true`,
      );
      await site.inside(CONFIGURE);
      await expectApplied(site, true);
      editFile(site.hostPath(ALERTMANAGER_FILE), edit);
      await site.inside('systemctl reload prometheus-alertmanager');
      site.forgetMessages();
      await expectAlerting(site, 'infra/vault', upgradedAtMs);
    });
    expect(site.listTitles()).toContainEqual(expect.stringMatching(`^(?!Resolved).*${DEAD_MEMBER} is `));
    expect(await askWithoutLogin()).toEqual([401, 401]);
    const password = readFileSync(site.hostPath('/etc/rackwatch/secrets/metrics.password'), 'utf8').trim();

    await eventually(async () => {
      const graphs = await listFilledGraphs(dashboards, `rackwatch-metrics:${password}`);
      expect(oldGraphs.filter((graph) => !graphs.includes(graph))).toEqual([]);
    }, POLL_MS);
    await expectNothingLost(site, mutes);

    await site.inside(GO_BACK);
    await expectStored(site, backedUp);
    await expectOldReleaseMonitors(site, oldRules);
    await expectNothingLost(site, mutes);
  });

  test('so does an existing Prometheus that scrapes an open port', { timeout: 1_800_000 }, async () => {
    const [old, { deb }] = await buildBoth();
    const site = await installSite([], old, deb);
    await followPrintedSteps(site, await site.inside('rackwatch configure --for existing'));
    await runOldRelease(site);
    const mutes = await readMutes(site);

    const upgradedAtMs = await installNewRelease(site, deb, '/etc/prometheus/rackwatch');
    await step(site, async () => {
      await followPrintedSteps(site, await site.inside(CONFIGURE));
      await expectAlerting(site, 'home/media', upgradedAtMs);
    });
    expect(await site.inside('ls /etc/prometheus/rackwatch')).toMatch(/^faults\.yml\s+rackwatch\.yml\s*$/);
    await expectNothingLost(site, mutes);
  });
});
