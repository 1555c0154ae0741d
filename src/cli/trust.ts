import { dirname } from 'node:path';
import { parseDocument } from 'yaml';
import { loadConfig } from '../config/load.ts';
import { describeError } from '../engine/errors.ts';
import { insights } from '../insights/index.ts';
import { readText } from '../protocols/text-file.ts';
import { type Handshake, shakeHands } from '../protocols/tls/handshake.ts';
import { sources } from '../sources/index.ts';
import { checkWritable, saveConfig } from './init/files.ts';
import { renderEdited } from './init/merge.ts';
import { askUser, type Prompt } from './init/prompt.ts';
import type { CliOptions } from './options.ts';
import { printable } from './printable.ts';
import { suggestCommand } from './suggest-command.ts';
import { type Authority, describeAuthority, findAuthority } from './trust/authority.ts';
import { listPins, type Pin, replacePin } from './trust/pins.ts';

const print = (...lines: readonly string[]) => process.stdout.write(`${lines.map(printable).join('\n')}\n`);

/** Shows the present certificate of the cluster, and trusts it after a confirmation. */
export async function trust({ config: file = '' }: CliOptions): Promise<number> {
  const prompt = askUser(process.stdin, process.stdout);
  try {
    await updatePins(file, prompt);
    return 0;
  } finally {
    prompt.close();
  }
}

export async function updatePins(file: string, prompt: Prompt): Promise<void> {
  loadConfig(file, sources, insights);
  checkWritable(file);
  const oldText = readText(file);
  const document = parseDocument(oldText, { merge: true });
  const clusters = [...Map.groupBy(listPins(document, dirname(file)), ({ fingerprint }) => fingerprint)].filter(
    ([, pins]) => pins.some(({ endpoints }) => endpoints.length > 0),
  );
  if (clusters.length === 0) print(`${file} pins no certificate of LXD or Incus.`);
  for (const [pinned, pins] of clusters) {
    const present = await readPresent(pins);
    if (present.fingerprint === pinned) print(`${present.endpoint} has the pinned certificate ${pinned}.`);
    else await confirmChange(present, pinned, prompt);
    const replacement = (await offerAuthority(present, prompt)) ?? present.fingerprint;
    if (replacement === pinned) continue;
    for (const pin of pins) replacePin(pin, replacement);
    saveConfig(file, renderEdited(document, oldText));
    print(`Updated ${file}. Next: ${suggestCommand('configure', file)}`);
  }
}

/** Members that are down are ignored. All others must agree, because a cluster has one certificate. */
async function readPresent(pins: readonly Pin[]): Promise<Handshake> {
  const pinByEndpoint = new Map(pins.flatMap((pin) => pin.endpoints.map((endpoint) => [endpoint, pin] as const)));
  const read = ([endpoint, pin]: readonly [string, Pin]) =>
    shakeHands(endpoint, pin).catch((error: unknown) => void print(describeError(error)));
  const answers = (await Promise.all([...pinByEndpoint].map(read))).flatMap((answer) => answer ?? []);
  const [first] = answers;
  if (!first) throw new Error('no endpoint of the cluster answers');
  if (answers.every(({ fingerprint }) => fingerprint === first.fingerprint)) return first;
  print(...answers.map(({ endpoint, fingerprint }) => `${fingerprint} ${endpoint}`));
  throw new Error('the endpoints have different certificates: check that each of them is a member of the cluster');
}

async function confirmChange({ certificate, endpoint, fingerprint }: Handshake, pinned: string, prompt: Prompt) {
  print(
    `${endpoint} has a new certificate.`,
    `  pinned fingerprint  ${pinned}`,
    `  new fingerprint     ${fingerprint}`,
    `  issuer              ${certificate.issuer?.replaceAll('\n', ', ') ?? 'none'}`,
    `  valid               ${certificate.validFrom} to ${certificate.validTo}`,
  );
  if (!(await prompt.offer('Compare it with "lxc info" or "incus info" on a member. Trust it?')))
    throw new Error('the new certificate was not confirmed, and stays refused');
}

async function offerAuthority(present: Handshake, prompt: Prompt): Promise<Authority | undefined> {
  const authority = await findAuthority(present);
  if (authority) {
    const question = `Verify the cluster by ${describeAuthority(authority)} instead of a pin, so that renewals need nothing?`;
    return (await prompt.offer(question)) ? authority : undefined;
  }
  if (present.certificate.issuer !== present.certificate.subject)
    print('No CA of this host verifies it. To follow renewals, replace the pin with ca_file and server_name.');
  return undefined;
}
