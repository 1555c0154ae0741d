import type { ServerInfo } from '../../../protocols/lxd/api.ts';
import { GROUPS_EXTENSION, ROUTING_EXTENSION } from '../../../protocols/lxd/authorization.ts';
import type { CliOptions } from '../../options.ts';
import { print } from '../../print.ts';
import { printable } from '../../printable.ts';
import type { Prompt } from '../prompt.ts';
import { type Client, get, readInfo } from './client.ts';
import { SAFE_EVENTS_EXTENSION } from './incus-scriptlet.ts';

export type Choice = 'read-only' | 'full';

/** What a read-only key is worth on a server. Without either field, it is the default. */
export interface Offer {
  /** Why `init` cannot create one. */
  readonly obstacle?: string | undefined;
  readonly losesEvents?: boolean;
}

/** The user has to repeat `init` with another option. */
export class ChoiceError extends Error {}

export function readChoice(options: CliOptions): Choice | undefined {
  if (options['read-only'] && options['full-access']) throw new Error('use either --read-only or --full-access');
  if (options['read-only']) return 'read-only';
  return options['full-access'] ? 'full' : undefined;
}

export function offerOfRelease(extensions: readonly string[]): Offer {
  if (extensions.includes(GROUPS_EXTENSION)) return {};
  if (!extensions.includes(ROUTING_EXTENSION))
    return { obstacle: 'the server is older than LXD 5.21.3 or 6.2, or Incus 7.0.2 or 7.3' };
  return { losesEvents: !extensions.includes(SAFE_EVENTS_EXTENSION) };
}

/** Incus 6.0.7 and newer hide their extensions from an untrusted client, but not the settings that came with them. */
const extensionsBySetting = { 'authorization.client.tls': ROUTING_EXTENSION, 'boot.pxe': SAFE_EVENTS_EXTENSION };

/** The offer as far as a client can tell before the server trusts it. */
export async function predictOffer(client: Client): Promise<Offer> {
  const { api_extensions: extensions } = await readInfo(client);
  if (extensions?.length > 0) return offerOfRelease(extensions);
  const settings = JSON.stringify(await get(client, '/1.0/metadata/configuration').catch(() => ({})));
  const found = Object.entries(extensionsBySetting).filter(([setting]) => settings.includes(`"${setting}":`));
  return offerOfRelease(found.map(([, extension]) => extension));
}

const FULL = 'With full access, rackwatch only reads, but anyone who steals its key is root on every server.';
const READ_ONLY =
  "With read-only access, a stolen key can't change the cluster, but can still read its settings, such as environment.* of instances.";
const WITHOUT_EVENTS =
  'Incus before 7.6 sends no events to a read-only key, so a crash looks like a requested stop, and is only a warning after five minutes.';

const describeObstacle = (obstacle: string): string => `init cannot create a read-only key, because ${obstacle}.`;

/** Decides without a question. Undefined if only a person can decide. @throws ChoiceError */
export function decide({ losesEvents, obstacle }: Offer, wish: Choice | undefined, prompt: Prompt): Choice | undefined {
  if (wish === 'full') return wish;
  if (!obstacle && (wish || !losesEvents)) return 'read-only';
  if (!wish && prompt.isInteractive) return undefined;
  throw new ChoiceError(
    obstacle
      ? `${describeObstacle(obstacle)} To keep all the access that you give it, use --full-access. ${FULL}`
      : `add --read-only or --full-access, because this server has no default. ${READ_ONLY} ${WITHOUT_EVENTS} ${FULL}`,
  );
}

/** @throws ChoiceError */
export async function choose(offer: Offer, wish: Choice | undefined, prompt: Prompt): Promise<Choice> {
  const decided = decide(offer, wish, prompt);
  if (decided) return decided;
  if (offer.obstacle) {
    print(printable(describeObstacle(offer.obstacle)), FULL);
    if (await prompt.confirm('Keep full access?', '--full-access')) return 'full';
    throw new ChoiceError('you have declined full access. See docs/guides/permissions.md for the alternatives.');
  }
  print(READ_ONLY, WITHOUT_EVENTS, FULL);
  for (;;) {
    const answer = await prompt.ask('Access (read-only or full)', 'no default', '--read-only or --full-access');
    if (answer === 'read-only' || answer === 'full') return answer;
  }
}

export function describeChange({ environment }: ServerInfo): readonly string[] {
  const change =
    environment?.server === 'incus'
      ? 'add a certificate to Incus, limit it in authorization.scriptlet, and set authorization.client.tls=scriptlet'
      : 'add an identity to LXD, in a new group with the entitlement viewer';
  return [
    'rackwatch gets a read-only key. init only keeps full access until it finishes.',
    `It will ${change}. Other clients keep their permissions.`,
  ];
}
