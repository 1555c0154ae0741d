import { enumerate } from '../../checks/framework/finding.ts';
import { resolvePaths } from '../../config/file-paths.ts';
import { parseNoProxyEntry, splitNoProxy } from '../../config/no-proxy.ts';
import { notifyConfig } from '../../config/notify.ts';
import { PROXY_EXAMPLE, type ProxySettings, parseProxyUrl } from '../../config/proxy.ts';
import type { Config } from '../../config/schema.ts';
import { choosePath } from '../configure/proxy.ts';
import { listReceivers, type Receiver } from '../configure/receivers.ts';
import { print } from '../print.ts';
import { saveSecret } from './files.ts';
import type { Prompt } from './prompt.ts';

interface Situation {
  /** Folder of the configuration. */
  readonly folder: string;
  readonly old: Pick<Config, 'notify' | 'proxy'> | undefined;
  /** The entries of `notify:` that this run adds. It only adds some if the file has none. */
  readonly added: unknown;
  readonly env: NodeJS.ProcessEnv;
}

/** Offers the proxy of the environment, if the file has none and a receiver would use it. */
export async function offerProxy(prompt: Prompt, situation: Situation): Promise<ProxySettings | undefined> {
  const { env, folder, old } = situation;
  const address = readVariable(env, 'https_proxy');
  if (!address || old?.proxy) return undefined;
  const entries = splitNoProxy(readVariable(env, 'no_proxy'));
  const exceptions = entries.filter(parseNoProxyEntry);
  const receivers = listAllReceivers(situation);
  const users = receivers.filter((receiver) => wouldUseProxy(receiver, exceptions)).map(({ name }) => name);
  if (users.length === 0) return undefined;
  const url = parseProxyUrl(address);
  if (!url) {
    print(`! https_proxy is not an HTTP proxy such as ${PROXY_EXAMPLE}, so notifications won't use it.`);
    return undefined;
  }
  const question = `Send the notifications for ${enumerate(users, users.length)} through the proxy ${url.origin} from https_proxy?`;
  if (!(await prompt.recommend(question, 'Yes: proxy is set.'))) return undefined;
  // The entries are not repeated, because one of them may be a misplaced URL with a login.
  if (exceptions.length < entries.length)
    print('  Some no_proxy entries were left out because they are not a domain, an address or a range.');
  return {
    ...(url.login ? { url_file: saveSecret(folder, 'proxy.url', address) } : { url: url.origin }),
    ...(exceptions.length > 0 && { no_proxy: exceptions }),
  };
}

/** As in curl, the name in lower case wins. */
const readVariable = (env: NodeJS.ProcessEnv, name: string): string =>
  env[name]?.trim() || env[name.toUpperCase()]?.trim() || '';

const listAllReceivers = ({ added = [], folder, old }: Situation): readonly Receiver[] =>
  listReceivers(old?.notify.length ? old.notify : notifyConfig.parse(resolvePaths(added, folder)));

function wouldUseProxy(receiver: Receiver, exceptions: readonly string[]): boolean {
  try {
    return choosePath(receiver, exceptions) === 'proxy';
  } catch {
    // An unreadable URL is reported later, when the Alertmanager configuration is written.
    return false;
  }
}
