import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { crash, start } from '../../alerts/messages/play.ts';
import { listFiles } from '../../cli/configure/folder.ts';
import { editFile } from '../../cli/configure/installation.ts';
import { adapt, block } from '../../docs/recipes.ts';
import { eventually } from '../../support/eventually.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { type Site as InstalledSite, installSite } from './notified-site.ts';
import { buildPackages, buildReleasedPackage } from './packages.ts';
import { expectHistoryKept, read, readArchive, readHistory } from './upgrade.ts';

// The commands of docs/upgrading.md with both Debian packages, while a member is dead.

const [INSTALL = '', CONFIGURE = ''] = block('sh', /^sudo apt install \.\/rackwatch_0\.8/).split('\n');
const [REPLACE_FILE = '', APPLY = ''] = block('sh', /^sudo mv \S+alertmanager\.yml\.new /).split('\n');
const WRITE_OLD_FILES = block('sh', /^dpkg-deb --extract rackwatch_0\.7/).trim();
const [RESTART = '', DOWNGRADE = ''] = block('sh', /--allow-downgrades \.\/rackwatch_0\.7/).split('\n');

/** `muted`: the instances that no message may ever name. */
type Site = InstalledSite & { readonly muted: readonly string[] };

interface Release {
  readonly version: string;
  readonly commit: string;
  /** Whether it has the alert `Outage`, planned work and `--until end`. */
  readonly hasOutages: boolean;
}

const releases: readonly Release[] = [
  { version: '0.7.0', commit: '0985e58', hasOutages: true },
  { version: '0.6.0', commit: '31d271f', hasOutages: false },
];

const alertOf = ({ hasOutages }: Release): string => (hasOutages ? 'Outage' : 'MemberOffline');

const forRelease = (command: string, { version }: Release): string =>
  adapt(command, { 'rackwatch_0.7.*.deb': `rackwatch_${version}*.deb` });

const ALERTMANAGER_FILE = '/etc/prometheus/alertmanager.yml';
const STATE_FOLDER = '/var/lib/rackwatch';
const DEAD_MEMBER = 'langara';
const [ACCEPTED, ACCEPTED_UNTIL_END, PLANNED] = ['home/photos', 'games/factorio', 'chat/matrix'];
const POLL_MS = 1000;

/** The edit of the operator. It also repeats the message about the open outage in each state. */
const edit = (text: string): string => text.replaceAll(/(?<=(group_wait|group_interval|repeat_interval): )\w+/g, '2s');

async function findFault(site: Site, name: string) {
  const findings = (await site.readVerdict()).parts.flatMap((part) => part.findings);
  const found = findings.find(
    (one) => one.name === name && /^(MemberOffline|InstanceDown|InstanceEnded)/.test(one.check),
  );
  if (!found || found.isPending || found.isUnconfirmed) throw new Error(`${name} has no confirmed fault`);
  return { sinceMs: found.sinceMs, acceptedUntilMs: found.acceptedUntilMs };
}

async function crashAndAccept(site: Site, instance: string, until: string): Promise<void> {
  crash(instance)(site.state);
  await eventually(() => findFault(site, instance), POLL_MS);
  await eventually(() => site.inside(`rackwatch accept ${instance} --until ${until}`), POLL_MS);
  await eventually(async () => expect((await findFault(site, instance)).acceptedUntilMs).toBeDefined(), POLL_MS);
}

async function readStored(site: Site) {
  const folder = site.hostPath(STATE_FOLDER);
  return {
    faults: [await findFault(site, DEAD_MEMBER), await findFault(site, ACCEPTED)],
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
  for (const muted of site.muted) expect(sent).not.toContain(basename(muted));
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
  const acceptedThings = [ACCEPTED, ACCEPTED_UNTIL_END].map((name) => `instance.${name.replace('/', '.')}`);
  expectHistoryKept(now.history, before.history, acceptedThings);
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
  await site.inside('systemctl stop prometheus; systemctl restart rackwatch');
  await site.expectPages();
  await crashAndAccept(site, ACCEPTED, '2999-12-31');
  if (release.hasOutages) await planAndAcceptUntilEnd(site);
  await site.inside(RESTART);
  site.state.kill(DEAD_MEMBER);
  await expectNewFaultSent(site, 'web/blog');
  await expectOutageSent(site, alertOf(release));
  const ended = expect.objectContaining({ thing: 'instance.web.blog', toMs: expect.any(Number) });
  await eventually(async () => expect((await readStored(site)).history).toContainEqual(ended), POLL_MS);
  // Any earlier, and it would share the history entry of that crash.
  if (release.hasOutages) crash(PLANNED)(site.state);
  // The archive is written at the exit.
  await site.inside('systemctl restart rackwatch');
  await eventually(async () => expect((await readStored(site)).archive.join()).toContain('blog'), POLL_MS);
}

const expectApplied = (site: Site, isApplied: boolean) =>
  eventually(async () => {
    const checks = (await site.readVerdict()).parts.flatMap(({ findings }) => findings.map(({ check }) => check));
    expect(checks.includes('ConfigurationNotApplied')).toBe(!isApplied);
  }, POLL_MS);

async function upgrade(site: Site, install: string, release: Release): Promise<void> {
  await step(site, () => site.inside(install), alertOf(release), 'web/wiki');
  await expectApplied(site, false);
  await step(site, () => configureWithConflict(site, CONFIGURE), 'Outage', 'db/mariadb');
  await step(site, () => mergeEdit(site, APPLY), 'Outage', 'infra/vault');
  await expectApplied(site, true);
}

async function rollBack(site: Site, release: Release): Promise<void> {
  await configureWithConflict(site, forRelease(WRITE_OLD_FILES, release));
  await mergeEdit(site, `${RESTART}\n${forRelease(DOWNGRADE, release)}`);
}

async function upgradeAtOnce(site: Site, install: string): Promise<void> {
  await configureWithConflict(site, `${install}\n${CONFIGURE}`);
  await mergeEdit(site, APPLY);
}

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
      const install = adapt(INSTALL, { 'rackwatch_0.8.*.deb': basename(deb) });
      const site = { ...(await installSite(old, deb)), muted: release.hasOutages ? [ACCEPTED, PLANNED] : [ACCEPTED] };
      await runOldRelease(site, release);
      const oldFiles = await listChecksums(site);
      const oldMutes = release.hasOutages ? await readMutes(site) : undefined;

      await upgrade(site, install, release);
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

      await step(site, () => upgradeAtOnce(site, install), 'Outage', 'infra/netbox');
      await expectApplied(site, true);
      expect(await readMutes(site)).toEqual(mutes);

      await downgradeOnly(site, release);
      expect(await site.inside('journalctl -u rackwatch')).not.toMatch(
        /cannot read the|cannot be read|skipping records/,
      );
    },
  );
});
