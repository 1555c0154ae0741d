import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { crash, start } from '../../alerts/messages/play.ts';
import { listFiles } from '../../cli/configure/folder.ts';
import { editFile } from '../../cli/configure/installation.ts';
import { adapt, block } from '../../docs/recipes.ts';
import { eventually } from '../../support/eventually.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { importDashboards, listFilledGraphs } from './imported-dashboards.ts';
import { type Site as InstalledSite, installSite } from './notified-site.ts';
import { buildPackages, buildReleasedPackage } from './packages.ts';
import { expectHistoryKept, read, readArchive, readHistory } from './upgrade.ts';

// The commands of docs/upgrading.md with both Debian packages, while a member is dead.

const [INSTALL = '', CONFIGURE = ''] = block('sh', /^sudo apt install \.\/rackwatch_0\.9/).split('\n');
const [REPLACE_FILE = '', APPLY = ''] = block('sh', /^sudo mv \S+alertmanager\.yml\.new /).split('\n');
const WRITE_OLD_FILES = block('sh', /^dpkg-deb --extract rackwatch_0\.8/).trim();
const [RESTART = '', DOWNGRADE = ''] = block('sh', /--allow-downgrades \.\/rackwatch_0\.8/).split('\n');

/** `muted`: the instances that no message may ever name. */
type Site = InstalledSite & { readonly muted: readonly string[] };

interface Release {
  readonly version: string;
  readonly commit: string;
  /** Whether it has the alert `Outage`, planned work and `--until end`. */
  readonly hasOutages: boolean;
  /** Whether its `alertmanager.yml` differs from today's, so that an edit of that file has to be repeated. */
  readonly hasOtherRoutes: boolean;
}

const releases: readonly Release[] = [
  { version: '0.8.0', commit: '879977a', hasOutages: true, hasOtherRoutes: false },
  { version: '0.7.0', commit: '0985e58', hasOutages: true, hasOtherRoutes: true },
  { version: '0.6.0', commit: '31d271f', hasOutages: false, hasOtherRoutes: true },
];

const alertOf = ({ hasOutages }: Release): string => (hasOutages ? 'Outage' : 'MemberOffline');

const forRelease = (command: string, { version }: Release): string =>
  adapt(command, { 'rackwatch_0.8.*.deb': `rackwatch_${version}*.deb` });

const ALERTMANAGER_FILE = '/etc/prometheus/alertmanager.yml';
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
async function expectOutageSent(site: Site, alertname: string): Promise<void> {
  const ofOutage = (name: string, status: string) =>
    expect.objectContaining({ status, labels: expect.objectContaining({ alertname: name, member: DEAD_MEMBER }) });
  for (const name of ['MemberOffline', 'Outage'])
    expect(site.listAlerts()).not.toContainEqual(ofOutage(name, 'resolved'));
  const sent = JSON.stringify(site.listAlerts().map(({ labels }) => labels));
  for (const muted of [...site.muted, SUPPLY.check]) expect(sent).not.toContain(basename(muted));
  site.forgetMessages();
  await eventually(() => {
    expect(site.listAlerts()).toContainEqual(ofOutage(alertname, 'firing'));
    expect(site.listTitles()).toContainEqual(expect.stringMatching(`^(?!Resolved).*${DEAD_MEMBER} is `));
  });
}

/** Makes a change, and expects the messages and all that was stored before. */
async function step(site: Site, change: () => Promise<unknown>, alertname: string, newFault?: string): Promise<void> {
  const before = await readStored(site);
  await change();
  if (newFault) await expectNewFaultSent(site, newFault);
  await expectOutageSent(site, alertname);
  const now = await eventually(() => readStored(site), POLL_MS);
  expect(now.faults).toEqual(before.faults);
  expect(now.archive).toEqual(expect.arrayContaining([...before.archive]));
  const acceptedThings = [ACCEPTED, ACCEPTED_UNTIL_END].map(thingOf);
  expectHistoryKept(now.history, before.history, [...acceptedThings, SUPPLY.thing]);
  expect(listFiles(site.hostPath(STATE_FOLDER)).join()).not.toContain('.unreadable-');
  expect(read(site.hostPath(ALERTMANAGER_FILE))).toContain('repeat_interval: 2s');
}

async function configureWithConflict({ hostPath, inside }: Site, commands: string): Promise<void> {
  const edited = read(hostPath(ALERTMANAGER_FILE));
  expect(await inside(`${commands} || echo "exit $?"`)).toMatch(/^[^✗]*alertmanager\.yml\.new[^✗]*exit 1\n$/);
  expect(read(hostPath(ALERTMANAGER_FILE))).toBe(edited);
}

async function mergeEdit({ hostPath, inside }: Site, next: string): Promise<void> {
  editFile(hostPath(`${ALERTMANAGER_FILE}.new`), edit);
  await inside(`${REPLACE_FILE}\n${next}`);
}

async function planAndAcceptUntilEnd(site: Site): Promise<void> {
  await site.inside(`rackwatch accept --planned ${PLANNED} --until 2h`);
  await crashAndAccept(site, ACCEPTED_UNTIL_END, 'end');
}

async function runOldRelease(site: Site, release: Release): Promise<void> {
  editFile(site.hostPath(ALERTMANAGER_FILE), edit);
  site.state.faults.failedSupplies.add(SUPPLY.inDemo);
  await site.inside('systemctl stop prometheus; systemctl restart rackwatch');
  await site.expectPages();
  // Any later, and it would share the history entry of an accepted crash.
  await crashAndRepair(site, 'home/media');
  await crashAndAccept(site, ACCEPTED, '2999-12-31');
  await accept(site, SUPPLY.thing, `${SUPPLY.check} ${SUPPLY.thing} --until 2999-12-31`);
  if (release.hasOutages) await planAndAcceptUntilEnd(site);
  await site.inside(RESTART);
  site.state.kill(DEAD_MEMBER);
  await expectNewFaultSent(site, 'web/blog');
  await expectOutageSent(site, alertOf(release));
  if (release.hasOutages) crash(PLANNED)(site.state);
  // The archive is written at the exit.
  await site.inside('systemctl restart rackwatch');
  await eventually(async () => expect((await readStored(site)).archive.join()).toContain('media'), POLL_MS);
}

const expectApplied = (site: Site, isApplied: boolean) =>
  eventually(async () => {
    const checks = (await site.readVerdict()).parts.flatMap(({ findings }) => findings.map(({ check }) => check));
    expect(checks.includes('ConfigurationNotApplied')).toBe(!isApplied);
  }, POLL_MS);

async function upgrade(site: Site, install: string, release: Release): Promise<void> {
  await step(site, () => site.inside(install), alertOf(release), 'web/wiki');
  await expectApplied(site, false);
  if (release.hasOtherRoutes) {
    await step(site, () => configureWithConflict(site, CONFIGURE), 'Outage', 'db/mariadb');
    await step(site, () => mergeEdit(site, APPLY), 'Outage', 'infra/vault');
  } else await step(site, () => site.inside(CONFIGURE), 'Outage', 'infra/vault');
  await expectApplied(site, true);
}

/** Runs commands that end with `configure`, repeats the edit if it must, and then runs the next commands. */
async function reconfigure(site: Site, { hasOtherRoutes }: Release, commands: string, next: string): Promise<void> {
  if (!hasOtherRoutes) return void (await site.inside(`${commands}\n${next}`));
  await configureWithConflict(site, commands);
  await mergeEdit(site, next);
}

const rollBack = (site: Site, release: Release) =>
  reconfigure(site, release, forRelease(WRITE_OLD_FILES, release), `${RESTART}\n${forRelease(DOWNGRADE, release)}`);

const listChecksums = ({ inside }: Site) =>
  inside('find /etc/prometheus /etc/default/prometheus* -type f ! -name "*checksums.json" | sort | xargs md5sum');

const readMutes = async (site: Site) => ({
  acceptedUntilEnd: await findFault(site, ACCEPTED_UNTIL_END),
  plannedWork: (await site.readVerdict()).plannedWork?.map(({ name, untilMs }) => ({ name, untilMs })),
});

/** Installs the old program, but leaves the new rules. */
async function downgradeOnly(site: Site, release: Release): Promise<void> {
  const downgrade = () => site.inside(forRelease(DOWNGRADE, release));
  if (release.hasOutages) return step(site, downgrade, 'Outage', 'db/mariadb');
  // Release 0.6 then reports no new fault, so the manual avoids this state.
  await step(site, downgrade, 'Outage');
  const readAlerts = () => site.inside('curl -fsS 127.0.0.1:9090/api/v1/alerts');
  await eventually(async () => expect(await readAlerts()).toContain('"RackwatchTooOld"'), POLL_MS);
  await expectOutageSent(site, 'Outage');
}

describeLab(['monitoring host', 'debian package'], () => {
  test.each(releases)(
    '$version upgrades, rolls back and upgrades again with nothing lost, and notifies in each state',
    { timeout: 1_800_000 },
    async (release) => {
      const [old, { deb }] = await Promise.all([buildReleasedPackage(release.commit), buildPackages()]);
      const install = adapt(INSTALL, { 'rackwatch_0.9.*.deb': basename(deb) });
      const site = { ...(await installSite(old, deb)), muted: release.hasOutages ? [ACCEPTED, PLANNED] : [ACCEPTED] };
      await runOldRelease(site, release);
      const oldFiles = await listChecksums(site);
      const oldMutes = release.hasOutages ? await readMutes(site) : undefined;
      const dashboards = importDashboards(site);
      const oldGraphs = await eventually(async () => {
        const graphs = await listFilledGraphs(dashboards);
        expect(graphs).toContainEqual(expect.stringMatching(/^rackwatch-instance: CPU/));
        return graphs;
      }, POLL_MS);

      await upgrade(site, install, release);
      await eventually(async () => {
        const graphs = await listFilledGraphs(dashboards);
        expect(oldGraphs.filter((graph) => !graphs.includes(graph))).toEqual([]);
      }, POLL_MS);
      if (!release.hasOutages) await planAndAcceptUntilEnd(site);
      const mutes = oldMutes ?? (await readMutes(site));
      expect(mutes.plannedWork).toMatchObject([{ name: PLANNED }]);
      expect(await readMutes(site)).toEqual(mutes);

      // Release 0.6 ignores planned work.
      await step(site, () => rollBack(site, release), alertOf(release), release.hasOutages ? 'web/blog' : PLANNED);
      expect(await site.get('/metrics')).toMatch(
        new RegExp(`^rackwatch_build_info.*version="${release.version}"`, 'm'),
      );
      expect(await listChecksums(site)).toBe(oldFiles);
      expect(await readMutes(site)).toEqual(release.hasOutages ? mutes : { acceptedUntilEnd: mutes.acceptedUntilEnd });
      expect(JSON.stringify((await site.readVerdict()).parts)).not.toContain('ExpectedMissing');

      await step(site, () => reconfigure(site, release, `${install}\n${CONFIGURE}`, APPLY), 'Outage', 'infra/netbox');
      await expectApplied(site, true);
      expect(await readMutes(site)).toEqual(mutes);

      await downgradeOnly(site, release);
      expect(await site.inside('journalctl -u rackwatch')).not.toMatch(
        /cannot read the|cannot be read|skipping records/,
      );
    },
  );
});
