import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { secretFile } from '../../config/secret.ts';
import { Secret } from '../../protocols/secret.ts';
import type { BmcConfig } from '../../sources/bmc/config.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import { saveSecret } from './files.ts';
import { Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import { BMC_USER, createBmcUser } from './remedies.ts';
import type { BmcEntry, NewBmcs } from './render.ts';
import { parseSource, trySource } from './try-source.ts';

/** Where a script or an interrupted run has left the password. */
const PREPARED_FILE = 'secrets/bmc.password';

interface Login {
  /** Replace the configured defaults. */
  readonly keys: { readonly user?: string; readonly password_file?: Secret };
  /** @returns these keys for the configuration */
  save(): Pick<BmcEntry, 'user' | 'password_file'>;
}

/** Tries the known login, and asks for others until each BMC accepts one. @returns those that do */
export async function logInToBmcs(
  bmcs: readonly BmcEntry[],
  prompt: Prompt,
  folder: string,
  old?: BmcConfig,
): Promise<NewBmcs | undefined> {
  const targets: BmcEntry[] = [];
  let pending = bmcs;
  let isPowerDenied = false;
  let known = findKnownLogin(folder, old);
  if (!known && bmcs.length > 0 && !prompt.acceptsDefaults) print(...createBmcUser);
  while (pending.length > 0) {
    const login = known ?? (await askForLogin(pending, prompt, folder, old));
    if (!login) break;
    known = undefined;
    const settings = old ?? parseSource('bmc', { targets: pending });
    const trial = trySource('bmc', { ...settings, targets: pending.map((bmc) => ({ ...bmc, ...login.keys })) });
    const { failureOf } = await new Progress().watch('BMCs', trial);
    for (const bmc of pending) {
      const failure = failureOf(bmc.member);
      if (failure) print(printable(`  Could not log in to the BMC for ${bmc.member}: ${failure.message}`));
      else targets.push({ ...bmc, ...login.save() });
      isPowerDenied ||= !failure && failureOf(bmc.member, 'power')?.code === 'forbidden';
    }
    pending = pending.filter(({ member }) => failureOf(member));
  }
  return targets.length > 0 ? { targets, isPowerDenied } : undefined;
}

function findKnownLogin(folder: string, old: BmcConfig | undefined): Login | undefined {
  if (old?.defaults.password ?? old?.defaults.password_file) return { keys: {}, save: () => ({}) };
  const file = join(folder, PREPARED_FILE);
  if (!existsSync(file)) return undefined;
  const user = old?.defaults.user ?? BMC_USER;
  return {
    keys: { user, password_file: secretFile().parse(file) },
    save: () => ({ user, password_file: PREPARED_FILE }),
  };
}

async function askForLogin(
  bmcs: readonly BmcEntry[],
  prompt: Prompt,
  folder: string,
  old?: BmcConfig,
): Promise<Login | undefined> {
  if (prompt.acceptsDefaults) {
    print(
      `  To add the BMCs with --yes, put the password for the BMC user ${BMC_USER} in ${join(folder, PREPARED_FILE)}.`,
    );
    return undefined;
  }
  print(printable(`Enter the BMC login for ${bmcs.map(({ member }) => member).join(', ')}.`));
  const user = await prompt.ask('  BMC user', old?.defaults.user ?? BMC_USER);
  const password = await prompt.askSecret('  BMC password, or Enter to skip');
  if (password === '') return undefined;
  return {
    keys: { user, password_file: new Secret(() => password) },
    save: () => ({ user, password_file: saveSecret(folder, 'bmc.password', password) }),
  };
}
