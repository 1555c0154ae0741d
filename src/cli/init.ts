import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type Config, parseListen } from '../config/schema.ts';
import { SERVICE_FOLDER } from '../config/state-location.ts';
import { checkOwnRules } from './configure/check-own-rules.ts';
import { isConfiguredFrom } from './configure/debian.ts';
import { configureFolder, hasForeignAlerts } from './configure/folder.ts';
import { describeJob } from './configure/instructions.ts';
import { describeOutcomes } from './configure/outcome-texts.ts';
import { describeProxy, readProxy } from './configure/proxy.ts';
import { describeReceivers, listReceivers } from './configure/receivers.ts';
import { describeSite } from './configure/site.ts';
import { configOfInit } from './default-config.ts';
import { type Host, systemHost } from './host.ts';
import { type Addition, listAdditions, listTestedAdditions, offerAdditions } from './init/additions.ts';
import { findNewBmcs } from './init/ask-bmcs.ts';
import { offerBridgeDns } from './init/ask-bridge-dns.ts';
import { askForCephKey } from './init/ask-ceph-key.ts';
import { type InternetSetup, offerInternetProbes, parseInternetUrls } from './init/ask-internet.ts';
import { askForNotifications, offerWeeklyReport } from './init/ask-notify.ts';
import { offerProxy } from './init/ask-proxy.ts';
import { offerRouters, parseRouters } from './init/ask-routers.ts';
import { askForSites } from './init/ask-sites.ts';
import { logInToBmcs } from './init/bmc-logins.ts';
import { ConfigFile } from './init/config-file.ts';
import { sourcesIn } from './init/configured-sources.ts';
import { discover, offerOvnKeys, preferAuthority, type Search, withoutLayers } from './init/discover.ts';
import { expandAddressRange } from './init/discover-bmc.ts';
import { discoverVswitches } from './init/discover-vswitches.ts';
import { checkWritable, copyKeys, createSecretsFolder, saveConfig } from './init/files.ts';
import { KeySetup } from './init/keys/index.ts';
import { describeOpenListeners } from './init/listeners.ts';
import { describeLogin } from './init/login.ts';
import { type Lookups, systemLookups } from './init/lookups.ts';
import { mergeConfig } from './init/merge.ts';
import { mentionPendingKeys } from './init/pending-key.ts';
import { acceptDefaults, askUser, type Prompt } from './init/prompt.ts';
import { type Discovery, renderConfig, type Settings } from './init/render.ts';
import { describeStart, findServiceObstacle, mentionService } from './init/service.ts';
import { SiteSetup } from './init/site-setup.ts';
import { parseSites } from './init/sites.ts';
import { offerStart } from './init/start.ts';
import { describeDiscovery } from './init/summary.ts';
import { listUnread } from './init/unread.ts';
import { offerUpdates } from './init/update/index.ts';
import { offerInternetUpdates } from './init/update/internet.ts';
import { offerSiteUpdates } from './init/update/sites.ts';
import { describeMissingAddress } from './listen-address.ts';
import type { CliOptions } from './options.ts';
import { endWith, print } from './print.ts';
import { suggestCommand } from './suggest-command.ts';

/** Discovers an LXD or Incus cluster with its Ceph, OVN, routers and BMCs, and writes or extends a configuration. */
export async function init(options: CliOptions): Promise<number> {
  const prompt = (options.yes ? acceptDefaults : askUser)(process.stdin, process.stdout);
  try {
    return await setUp(options, prompt, systemLookups, systemHost);
  } finally {
    prompt.close();
  }
}

/** @returns the exit code */
export async function setUp(options: CliOptions, prompt: Prompt, lookups: Lookups, host: Host): Promise<number> {
  const file = options.config ?? configOfInit();
  const isRequested = options.start === true;
  const obstacle = isRequested && findServiceObstacle(file, host);
  if (options['join-socket-group'] && !isRequested) throw new Error('--join-socket-group needs --start');
  if (obstacle) throw new Error(`cannot use --start, so nothing was changed: ${obstacle}`);
  if (options.config === undefined) mentionService();
  const { config, endpoint, isPortNew } = await endWith(
    () => mentionPendingKeys(dirname(resolve(file))),
    () => createConfig(file, options, prompt, lookups),
  );
  const { url } = describeSite(config);
  const isSetUp = isConfiguredFrom(file, host);
  const start = isSetUp ? [`Next: ${suggestCommand('configure', file, true)}`] : describeStart(file, endpoint);
  let next = [...start, `Then open ${url}/`];
  const onRunning = () => {
    next = [`Open ${url}/`];
  };
  const end = () => {
    prompt.close();
    print(...describeOpenListeners(host), '', ...next, ...describeLogin(config, isPortNew));
  };
  return endWith(end, async () => {
    const receivers = listReceivers(config.notify);
    print(...describeReceivers(receivers), ...describeProxy(receivers, readProxy(config.proxy)), '');
    const writeFolder = async () => {
      const isWritten = await finishFolder(file, config, host);
      if (options.listen && isWritten && !isRequested) print(...describeJob(file, config));
      return isWritten;
    };
    const joinsSocketGroup = options['join-socket-group'] === true;
    const setup = { file, config, endpoint, isRequested, joinsSocketGroup, isSetUp, writeFolder, onRunning };
    return (await offerStart(setup, prompt, host)) ? 0 : 1;
  });
}

/** Writes or extends the configuration, and prints its summary. */
async function createConfig(file: string, options: CliOptions, prompt: Prompt, lookups: Lookups) {
  const folder = dirname(resolve(file));
  checkWritable(file);
  // The service has its own user, which a strict umask of root would lock out. Secrets have their own mode.
  if (folder === SERVICE_FOLDER) process.umask(0o022);
  const saved = new ConfigFile(file);
  const before = existsSync(file) ? saved.load() : undefined;
  const given = parseGiven(options);
  const keys = await KeySetup.open(options, { config: before, file, folder, lookups, prompt });
  const { access } = keys;
  const firstSearch = { access, bmcAddresses: given.bmcAddresses, folder, lookups, old: sourcesIn(before) };
  let discovery = await preferAuthority(await discover(firstSearch));
  const old = before && (await offerUpdates(saved, discovery, firstSearch, prompt));
  const search = { ...firstSearch, old: sourcesIn(old) };
  discovery = await offerNewLayers(withoutLayers(discovery, old?.not_monitored ?? []), search, prompt, given, keys);
  const answered = await askForNotifications(prompt, lookups, file, old, given.listen);
  const additions = old ? await offerAdditions(listAdditions(saved.read(), discovery), prompt) : [];
  // Newer questions come later, so that the answers of existing scripts keep their meaning.
  const wantsProbes = !old?.sources['probes'] && (await offerProbes(prompt));
  const settings = await withWeeklyReport(answered, prompt, old);
  discovery = await askForLogins({ ...discovery, wantsProbes }, search, prompt, given, keys);
  const vswitches = await offerVswitches(discovery, search, prompt);
  const sites = new SiteSetup(discovery, search, prompt);
  const internet = { givenUrls: given.urls, old: search.old.probes, keys };
  const newSites = await sites.add(given.sites ?? (await askForSites(prompt)));
  discovery = await askForServices(discovery, search, prompt, internet);
  const proxy = await offerProxy(prompt, { folder, old, added: settings.notify, env: process.env });
  if (search.old.probes) {
    await offerSiteUpdates(saved, sites, search, prompt);
    discovery = await offerInternetUpdates(saved, discovery, prompt, internet);
  }
  discovery = { ...discovery, newSites: [...newSites, ...(await sites.offerOtherDomains())] };
  discovery = copyKeys(await keys.install(discovery, saved), folder);
  const result = writeConfig(saved, discovery, { ...settings, ...(proxy && { proxy }) }, [
    ...additions,
    ...listTestedAdditions(discovery, search.old),
    ...vswitches,
  ]);
  const config = saved.load();
  await keys.finish(config);
  print(...describeDiscovery(discovery, config, file, await listUnread(config, lookups)), '', ...result);
  if (old && settings.listen && settings.listen !== old.listen)
    print(
      `! After a restart, rackwatch will no longer listen on ${old.listen}. Update the Prometheus that scrapes it.`,
    );
  const missingAddress = given.listen && describeMissingAddress(given.listen);
  if (missingAddress) print(`! ${missingAddress}.`);
  return { config, endpoint: access.endpoint, isPortNew: settings.listen !== undefined && !given.listen };
}

/** The answers on the command line. They are checked before the token is spent. */
const parseGiven = (options: CliOptions) => ({
  bmcAddresses: options.bmc === undefined ? [] : expandAddressRange(options.bmc),
  listen: options.listen === undefined ? undefined : parseListen(options.listen),
  sites: options.site && parseSites(options.site),
  urls: options.internet && parseInternetUrls(options.internet),
  routers: options.router && parseRouters(options.router),
  copiesOvnKey: options['copy-ovn-key'] === true,
});

type Given = ReturnType<typeof parseGiven>;

async function offerNewLayers(
  found: Discovery,
  { folder, old }: Search,
  prompt: Prompt,
  given: Given,
  keys: KeySetup,
): Promise<Discovery> {
  const discovery = old.ovn ? found : await offerOvnKeys(found, prompt, folder, given.copiesOvnKey);
  return old.frr ? discovery : { ...discovery, newRouters: await offerRouters(discovery, prompt, keys, given.routers) };
}

const offerProbes = (prompt: Prompt): Promise<boolean> =>
  prompt.recommend(
    'Probe the TCP ports of your network forwards, load balancers and proxy devices from this host, twice a minute?',
    'Yes: sources.probes is set.',
  );

async function withWeeklyReport(settings: Settings, prompt: Prompt, old?: Config): Promise<Settings> {
  const added = settings.notify && Object.values(settings.notify);
  const index = await offerWeeklyReport(prompt, added ?? old?.notify ?? []);
  if (index === undefined) return settings;
  const entry = { ...added?.[index], weekly_report: true };
  return { ...settings, notify: added?.with(index, entry) ?? { [index]: entry } };
}

async function askForLogins(
  discovery: Discovery,
  search: Search,
  prompt: Prompt,
  given: Given,
  keys: KeySetup,
): Promise<Discovery> {
  const { folder, old } = search;
  const newRouters = old.frr
    ? await offerRouters(discovery, prompt, keys, given.routers, old.frr)
    : discovery.newRouters;
  const cephKeyring = await askForCephKey(discovery, prompt, folder, old.ceph);
  const newBmcs = await logInToBmcs(await findNewBmcs(discovery, search, prompt, old.bmc), prompt, folder, old.bmc);
  return { ...discovery, cephKeyring, newBmcs, newRouters };
}

async function offerVswitches(discovery: Discovery, { lookups, old }: Search, prompt: Prompt) {
  const entries = await discoverVswitches(discovery, old.ovn, lookups);
  return offerAdditions([{ path: ['sources', 'ovn', 'vswitches'], entries }], prompt);
}

async function askForServices(
  discovery: Discovery,
  search: Search,
  prompt: Prompt,
  internet: InternetSetup,
): Promise<Discovery> {
  const newResolvers = await offerBridgeDns(discovery, search, prompt);
  const newInternetProbes = await offerInternetProbes(discovery, prompt, internet);
  return { ...discovery, newResolvers, newInternetProbes };
}

/** @returns sentences about the change */
function writeConfig(saved: ConfigFile, discovery: Discovery, settings: Settings, additions: readonly Addition[]) {
  const file = saved.path;
  if (!existsSync(file)) {
    createSecretsFolder(dirname(file));
    saveConfig(file, renderConfig(discovery, settings));
    return [`Written: ${file}.`];
  }
  const { added, text } = mergeConfig(saved.read(), discovery, settings, additions);
  if (added.length > 0) saved.update(text);
  if (!saved.backup) return [`${file} already has these sources and was not changed.`];
  const result = added.length > 0 ? `Added to ${file}: ${added.join(', ')}.` : `Updated ${file}.`;
  return [result, `The previous version is saved as ${saved.backup}.`];
}

/** Writes the files of the other programs, unless the folder has some from elsewhere. @returns false in that case */
async function finishFolder(file: string, config: Config, host: Host): Promise<boolean> {
  const folder = dirname(resolve(file));
  if (hasForeignAlerts(folder)) {
    print(
      `alerts/ was left unchanged. To generate its files from the notify: section, run: ${suggestCommand('configure', file)}`,
      '',
    );
    return false;
  }
  await checkOwnRules(file, host);
  print(...describeOutcomes(configureFolder(file, config).outcomes, folder), '');
  return true;
}
