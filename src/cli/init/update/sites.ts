import type { Network } from '../../../protocols/probe/network.ts';
import type { ProbeConfig } from '../../../sources/probes/config.ts';
import type { ConfigFile } from '../config-file.ts';
import type { Search } from '../discover.ts';
import { Progress } from '../progress.ts';
import type { Prompt } from '../prompt.ts';
import { tryAsProbe, tryAsVisitor } from '../site-answers.ts';
import { nameOf, originNameOf, type SiteSetup } from '../site-setup.ts';
import { offerChanges } from './offer.ts';
import { type Change, listSettings, valuesAt } from './settings.ts';

const path = ['sources', 'probes', 'targets'];

/** Offers the probes that the configured sites lack: of a name that works, and of the target of a redirect. */
export async function offerSiteUpdates(file: ConfigFile, sites: SiteSetup, { lookups, old }: Search, prompt: Prompt) {
  const pending = (old.probes?.targets ?? []).map((probe) => trySite(probe, lookups.network));
  const trials = await new Progress().watch('websites', Promise.all(pending));
  const names = valuesAt(listSettings(file.read()), 'sources.probes.targets.name');
  const changes: Change[] = [];
  for (const trial of trials.filter((trial) => trial !== undefined)) {
    const setting = names.find(({ value }) => value === trial.nameToTake);
    // The probe of the public name takes over the name of the old one, and so its uptime.
    if (setting && !hasPublicProbe(old.probes?.targets ?? [], trial.url))
      changes.push({ setting, to: originNameOf(setting.value) }, { path, add: trial.url.href });
    for (const add of await sites.followRedirect(trial)) changes.push({ path, add });
  }
  await offerChanges(file, prompt, 'These probes do not test all that a visitor needs:', changes);
}

const hasPublicProbe = (probes: readonly ProbeConfig[], site: URL): boolean =>
  probes.some(
    ({ address, from, url }) => !address && !from && new URL(String(url)).href === site.origin + site.pathname,
  );

/** @returns undefined unless the probe has a form that `init` writes. Its owner has chosen what any other one tests. */
async function trySite({ address, name, url: configured, ...others }: ProbeConfig, network: Network) {
  if (typeof configured === 'string' || configured.authorization || Object.keys(others).length > 0) return undefined;
  const url = new URL(configured.reveal());
  if (!address && !name) return { url, result: await tryAsProbe(url, undefined, network) };
  const site = address && name && findPublicUrl(url, name);
  if (!site) return undefined;
  const result = await tryAsVisitor(site, { url, address }, network);
  return result ? { url: site, result, nameToTake: name } : { url, result: await tryAsProbe(url, address, network) };
}

/** The probe has the number of the published port in its URL, and the public one in its name. */
function findPublicUrl(url: URL, name: string): URL | undefined {
  const site = new URL(url);
  site.port = /^https?:\/\/[^/]+:(\d+)(\/|$)/.exec(name)?.[1] ?? '';
  return nameOf(site) === name ? site : undefined;
}
