import { existsSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';
import { isMap, parseDocument, type YAMLMap } from 'yaml';
import { migrateKeys } from '../config/old-keys.ts';
import { readYaml, validate } from '../config/problems.ts';
import { configSchema } from '../config/schema.ts';
import { insights } from '../insights/index.ts';
import { readText } from '../protocols/text-file.ts';
import { sources } from '../sources/index.ts';
import { chooseAccess } from './init/access.ts';
import { discoverBmcs, expandAddressRange } from './init/discover-bmc.ts';
import { discoverCeph } from './init/discover-ceph.ts';
import { discoverLxd } from './init/discover-lxd.ts';
import { discoverOvn } from './init/discover-ovn.ts';
import { checkWritable, copyKeys, createFolders, replaceFile } from './init/files.ts';
import { acceptDefaults, askUser, type Prompt } from './init/prompt.ts';
import { proposeLinks } from './init/propose-links.ts';
import { readRoles } from './init/read-roles.ts';
import { type Discovery, describeDiscovery, frrSettings, renderConfig } from './init/render.ts';
import { stripBrackets } from './listen-address.ts';
import type { CliOptions } from './options.ts';

const DISCOVERY_TIMEOUT_MS = 60_000;

/** Discovers an LXD or Incus cluster with its Ceph, OVN, routers and BMCs, and writes or extends a configuration. */
export async function init(options: CliOptions): Promise<number> {
  const file = options.config ?? 'rackwatch.yaml';
  checkWritable(file);
  const oldText = existsSync(file) ? readText(file) : undefined;
  if (oldText !== undefined) validateText(oldText, file);
  const bmcAddresses = options.bmc === undefined ? [] : expandAddressRange(options.bmc);
  const prompt = options.yes ? acceptDefaults(process.stdout) : askUser(process.stdin, process.stdout);
  try {
    const discovery = await proposeRoles(await discover(await chooseAccess(options, prompt), bmcAddresses), prompt);
    const newText = renderConfig(copyKeys(discovery, dirname(resolve(file))));
    const { added, text } = oldText === undefined ? { added: [], text: newText } : addSources(oldText, newText);
    validateText(text, file);
    if (text !== oldText) replaceFile(file, text);
    const summary =
      oldText === undefined ? `Written: ${[file, ...createFolders(file)].join(', ')}` : describeMerge(file, added);
    process.stdout.write(
      `${describeDiscovery(discovery)}\n${summary}. Next: ${programName()} doctor --config ${file}\n`,
    );
  } finally {
    prompt.close();
  }
  return 0;
}

/** Validates a configuration, which may use the keys of earlier releases. @throws ConfigError */
function validateText(text: string, file: string): void {
  const yaml = readYaml(text, file);
  validate(configSchema(sources, insights), yaml, migrateKeys(yaml.value).value);
}

/** Program name for suggested commands: `rackwatch` if it is installed, otherwise `node …/main.js`. */
const programName = ([, program = ''] = process.argv): string =>
  basename(program) === 'main.js' ? `node ${relative('.', program)}` : 'rackwatch';

/** Adds missing sources to a configuration. Existing text, including comments, is kept. */
function addSources(oldText: string, newText: string): { text: string; added: readonly string[] } {
  const document = parseDocument(oldText);
  const oldSources = document.get('sources');
  const discoveredSources = parseDocument(newText).get('sources') as YAMLMap;
  const added = discoveredSources.items.filter(({ key }) => !isMap(oldSources) || !oldSources.has(String(key)));
  if (isMap(oldSources)) oldSources.items.push(...added);
  else document.set('sources', discoveredSources);
  return {
    text: added.length > 0 ? document.toString({ lineWidth: 0 }) : oldText,
    added: added.map(({ key }) => String(key)),
  };
}

const describeMerge = (file: string, added: readonly string[]): string =>
  added.length === 0
    ? `${file} already has these sources and was not changed`
    : `Added to ${file}: ${added.join(', ')}`;

/** Proposes roles for BGP peers. This runs vtysh in the router containers, so the user is asked first. */
async function proposeRoles(discovery: Discovery, prompt: Prompt): Promise<Discovery> {
  if (discovery.lxd.routers.length === 0) return discovery;
  const names = discovery.lxd.routers.map(({ name }) => name).join(', ');
  const question = `Run vtysh in ${names} (show commands only) to propose roles for their BGP peers?`;
  if (!(await prompt.confirm(question, 'Yes (--yes).'))) return discovery;
  return { ...discovery, roles: await readRoles(frrSettings(discovery)) };
}

async function discover(access: Discovery['access'], bmcAddresses: readonly string[]): Promise<Discovery> {
  const signal = AbortSignal.timeout(DISCOVERY_TIMEOUT_MS);
  const lxd = await discoverLxd(access, signal, bmcAddresses.length > 0);
  const members = lxd.members.flatMap(({ name, url }) =>
    url.startsWith('https:') ? [{ name, host: stripBrackets(new URL(url).hostname) }] : [],
  );
  const [ceph, ovn, bmcs] = await Promise.all([
    discoverCeph(members, signal),
    discoverOvn(lxd.northbound),
    discoverBmcs(bmcAddresses, lxd.membersByBoardUuid, signal),
  ]);
  const links = proposeLinks({ ...lxd, storage: ceph.addresses, bmcs: bmcs.map(({ address }) => address) });
  return { access, lxd, ceph, ovn, bmcs, links };
}
