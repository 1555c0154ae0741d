import type { Config } from '../../../config/schema.ts';
import { describeError } from '../../../engine/errors.ts';
import type { ServerInfo } from '../../../protocols/lxd/api.ts';
import { describeAccess, type Rights } from '../../../protocols/lxd/rights.ts';
import { readIdentity } from '../../../protocols/tls/identity.ts';
import type { CliOptions } from '../../options.ts';
import { print } from '../../print.ts';
import { suggestCommand } from '../../suggest-command.ts';
import { type AccessContext, accessByToken, chooseAccess, readToken } from '../access.ts';
import { configuredAccess, reachAt, reachConfigured } from '../configured-access.ts';
import { connectTo, type LxdAccess } from '../lxd-access.ts';
import { removePendingKeys } from '../pending-key.ts';
import { deadline, Progress } from '../progress.ts';
import { newTokenHint } from '../token.ts';
import {
  type Choice,
  ChoiceError,
  choose,
  decide,
  describeChange,
  type Offer,
  offerOfRelease,
  predictOffer,
  readChoice,
} from './choice.ts';
import { type Client, clientOf, isWriteRefused, readInfo, readRightsOf } from './client.ts';
import { fingerprintIn, isSameLogin, listConnections, mainKeysOf } from './connections.ts';
import { findScriptletObstacle } from './incus-scriptlet.ts';
import { findHttpsEndpoint, leaveSocket } from './socket.ts';

const TIMEOUT_MS = 120_000;

export interface KeyContext extends AccessContext {
  readonly file: string;
}

/** What `init` does about the key of rackwatch. */
export interface KeyPlan {
  /**
   * - `keep`: the configuration gets or keeps `access`, and the server stays as it is.
   * - `save`: the key of a token replaces the configured one.
   * - `limit`: `access` is full access, with which `init` creates a read-only key.
   */
  readonly action: 'keep' | 'save' | 'limit';
  /** With this, `init` reads the cluster. */
  readonly access: LxdAccess;
  /** From the command line. `init` only uses it if the configured key lacks a permission. */
  readonly spare?: LxdAccess;
}

export const listKeysInUse = (config: Config | undefined): readonly string[] =>
  (config ? listConnections(config) : []).flatMap(({ keys }) => fingerprintIn(keys) ?? []);

/** Gets access, and asks what to keep of it if the server has no default. */
export async function planKey(options: CliOptions, context: KeyContext): Promise<KeyPlan> {
  const wish = readChoice(options);
  const access = await chooseAccess(options, context, (client) => checkBeforeToken(client, wish, context));
  if (access.isNew || options.token !== undefined || wish === 'full') return planNewKey(access, wish, context);
  const configured = await findConfigured(access, context);
  if (!configured) return planNewKey(access, wish, context);
  const plan: KeyPlan = { action: 'keep', access: configured, ...(configured !== access && { spare: access }) };
  return wish === 'read-only' ? limitConfigured(plan, context) : plan;
}

/** Gets full access again, from the command line or from a new token. Undefined if the user gives none. */
export async function planMoreRights({ spare }: KeyPlan, reason: string, context: KeyContext) {
  if (spare) return planNewKey(spare, 'read-only', context);
  const { prompt } = context;
  print(`! ${reason} For that, init needs a new token: ${newTokenHint}.`);
  const token = prompt.isInteractive ? await readToken(prompt, 'Token, or Enter to go on without') : '';
  if (token === '') {
    print('  Then repeat this command with --token -, and paste the token.');
    return undefined;
  }
  const access = await accessByToken(token, undefined, context, (client) =>
    checkBeforeToken(client, 'read-only', context),
  );
  if (!access.isNew) throw new Error(`the token was already used: ${newTokenHint}`);
  return planNewKey(access, 'read-only', context);
}

/** A token works only once, so a script learns first that it lacks an option. */
async function checkBeforeToken(client: Client, wish: Choice | undefined, context: KeyContext): Promise<void> {
  if (wish === 'full') return;
  const offer = await predictOffer(client);
  try {
    decide(offer, wish ?? (await findEarlierChoice(client, offer, context)), context.prompt);
  } catch (error) {
    throw new Error(`${describeError(error)}\nThe token has not been used.`);
  }
}

/** The successor of a read-only key is read-only too. */
async function findEarlierChoice(server: Client, offer: Offer, { config }: KeyContext): Promise<Choice | undefined> {
  const { certificate, key_file: keyFile } = mainKeysOf(config) ?? {};
  if (!offer.losesEvents || offer.obstacle || !certificate || !keyFile) return undefined;
  try {
    const client = { ...server, identity: readIdentity(certificate, keyFile) };
    return (await readRightsOf(client, await readInfo(client))).scope === 'read-only' ? 'read-only' : undefined;
  } catch {
    return undefined;
  }
}

/** The configured key, if it works at the server of `access`. A script that repeats its first run still names its own. */
async function findConfigured(access: LxdAccess, { config, lookups }: KeyContext): Promise<LxdAccess | undefined> {
  const main = mainKeysOf(config);
  const known = config && configuredAccess(config);
  if (!main || !known) return undefined;
  if (isSameLogin({ endpoints: [access.endpoint], certificate: access.certificate }, main)) return access;
  if (access.certificate && known.certificate) return reachAt(access.endpoint, known, lookups);
  // After a migration, this is the socket of the new server.
  const configured = await reachConfigured(known, lookups).catch(() => undefined);
  if (!configured || configured.endpoint === access.endpoint) return configured && access;
  const identify = async (other: LxdAccess) => (await readInfo(clientOf(other))).environment?.certificate_fingerprint;
  return (await identify(configured)) === (await identify(access)) ? configured : undefined;
}

async function limitConfigured(plan: KeyPlan, context: KeyContext): Promise<KeyPlan> {
  const { info, isLimited, rights } = await inspect(plan.access);
  if (!isLimited) return planNewKey(plan.access, 'read-only', context);
  if (rights.scope === 'read-only' && !rights.canLiftLimit) return plan;
  decide(offerOfRelease(info.api_extensions), 'read-only', context.prompt);
  const next = await planMoreRights(plan, 'The configured key may not create a read-only one.', context);
  if (!next) throw new Error('the key was not replaced');
  return next;
}

async function planNewKey(access: LxdAccess, wish: Choice | undefined, context: KeyContext): Promise<KeyPlan> {
  const unchanged: KeyPlan = { action: access.isNew ? 'save' : 'keep', access };
  if (wish === 'full') return unchanged;
  const { client, info, isLimited, rights } = await inspect(access);
  if (rights.scope === 'read-only' || (isLimited && !wish)) return unchanged;
  // Such a key cannot remove itself, so it stays pending for the next run.
  if (rights.scope === 'projects')
    throw new Error(
      `this identity ${describeAccess(rights)}, but cannot create a read-only key. Use a token without --restricted for that. To keep this identity as it is, repeat the command with --full-access instead of --read-only.`,
    );
  const https = access.certificate ? client : await findHttpsEndpoint(info);
  const offer = offerOfRelease(info.api_extensions);
  const obstacle = offer.obstacle ?? findObstacle({ https, info, isLimited, rights }, context);
  const earlier = wish ?? (await findEarlierChoice(client, { ...offer, obstacle }, context));
  const choice = await choose({ ...offer, obstacle }, earlier, context.prompt).catch(async (error: unknown) => {
    throw error instanceof ChoiceError && access.isNew ? await giveUp(error, info, context) : error;
  });
  if (choice === 'full' || !https) return unchanged;
  print(...describeChange(info));
  return { action: 'limit', access: access.certificate ? access : await leaveSocket(client, https, context.folder) };
}

interface Situation {
  readonly https: Client | undefined;
  readonly info: ServerInfo;
  readonly isLimited: boolean;
  readonly rights: Rights;
}

function findObstacle({ https, info, isLimited, rights }: Situation, { config }: KeyContext): string | undefined {
  if (isLimited || rights.scope === 'permissions')
    return `this identity ${describeAccess(rights)}, but is not an administrator`;
  if (!https) return 'the server only listens on its socket, and a key needs core.https_address';
  if (info.environment?.server !== 'incus') return undefined;
  if ((config?.sources['incus'] as { incusos_smart?: boolean } | undefined)?.incusos_smart)
    return 'sources.incus.incusos_smart needs write access';
  return findScriptletObstacle(info, fingerprintIn(mainKeysOf(config) ?? {}));
}

/** Removes the key of the token, which nobody has agreed to keep. @returns the error with the next step */
async function giveUp(error: Error, { environment }: ServerInfo, { config, file, folder }: KeyContext) {
  await removePendingKeys(folder, listKeysInUse(config));
  const newToken =
    environment?.server === 'incus' ? 'incus config trust add rackwatch' : 'lxc config trust add --name rackwatch';
  const command = `${newToken} | ${suggestCommand('init --token - --yes --full-access', file)}`;
  return new Error(`${error.message}\ninit has given up the key of this token. For full access, run: ${command}`);
}

/** Uses the client of a cluster, which explains why a server doesn't trust a key. */
async function inspect(access: LxdAccess) {
  const cluster = connectTo(access);
  const topology = cluster.topology(deadline(TIMEOUT_MS)).finally(() => cluster.close());
  const { info } = await new Progress().watch('members', topology);
  const client = clientOf(access);
  const rights = await readRightsOf(client, info);
  const isUnclear = rights.scope === 'unknown' || rights.credential === 'unix socket';
  const isLimited = isUnclear ? await isWriteRefused(client) : rights.scope !== 'full' && !rights.isServerWide;
  return { client, info, isLimited, rights };
}
