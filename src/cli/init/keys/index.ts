import type { Config } from '../../../config/schema.ts';
import type { InstanceRule } from '../../../protocols/lxd/instance-finder.ts';
import type { CliOptions } from '../../options.ts';
import { print } from '../../print.ts';
import { printable } from '../../printable.ts';
import type { ConfigFile } from '../config-file.ts';
import type { LxdAccess } from '../lxd-access.ts';
import { removePendingKeys } from '../pending-key.ts';
import type { Discovery } from '../render.ts';
import { type Client, clientOf } from './client.ts';
import { type ConnectionKeys, isSameLogin, listSharing, mainKeysOf, ruleFor, socketsOf } from './connections.ts';
import { installKey } from './install.ts';
import { type KeyContext, type KeyPlan, listKeysInUse, planKey, planMoreRights } from './plan.ts';
import { findInstances } from './programs.ts';
import { proveSources } from './proof.ts';

/** The key of rackwatch during one run of `init`: `open`, any `forPrograms`, `install`, and then `finish`. */
export class KeySetup {
  readonly #context: KeyContext;
  #plan: KeyPlan;
  #mayAskForToken = true;
  /** The access with which `install` has replaced the key. */
  #installer: Client | undefined;

  private constructor(plan: KeyPlan, context: KeyContext) {
    this.#plan = plan;
    this.#context = context;
  }

  static async open(options: CliOptions, context: KeyContext): Promise<KeySetup> {
    return new KeySetup(await planKey(options, context), context);
  }

  /** With this, `init` reads the cluster. */
  get access(): LxdAccess {
    return this.#plan.access;
  }

  /**
   * The connection with which `init` tries a program in new instances. A source with its own key uses that one.
   * @param instances as `PROJECT/NAME`
   */
  async forPrograms<Keys extends ConnectionKeys>(discovery: Discovery, instances: readonly string[], keys: Keys) {
    const main = mainKeysOf(this.#context.config);
    if (!main || !isSameLogin(keys, main)) return keys;
    await this.#requireExec(discovery, instances.map(ruleFor));
    const { access, action } = this.#plan;
    if (action === 'keep' || socketsOf(keys).length > 0) return keys;
    return { ...keys, certificate: access.certificate, key_file: access.keyFile };
  }

  /** Creates and saves the new key, if there is one. @returns the discovery with that key */
  async install(discovery: Discovery, saved: ConfigFile): Promise<Discovery> {
    const sharing = this.#context.config ? listSharing(saved.load()) : [];
    await this.#requireExec(
      discovery,
      sharing.flatMap(({ rules }) => rules),
    );
    if (this.#plan.action === 'keep') return discovery;
    this.#installer = clientOf(this.#plan.access);
    return installKey(this.#plan, discovery, saved, this.#context);
  }

  /** Gives up the full access and the replaced keys, including those of an interrupted run. */
  async finish(config: Config): Promise<void> {
    const { config: before, folder, lookups } = this.#context;
    await removePendingKeys(folder, listKeysInUse(config), this.#installer ?? clientOf(this.access));
    const isReplaced = this.#installer !== undefined && mainKeysOf(before) !== undefined;
    if (isReplaced || this.#plan.action === 'limit') print(...(await proveSources(config, lookups)));
    if (isReplaced)
      print(
        'The key has changed, so reload or restart rackwatch. If you had copied the old key to a replica, copy the new one too.',
      );
  }

  /** Gets full access again, if the configured key is read-only and may not run programs in these instances. */
  async #requireExec({ lxd: { rights } }: Discovery, rules: readonly InstanceRule[]): Promise<void> {
    if (this.#plan.action !== 'keep' || rights.scope !== 'read-only' || !this.#mayAskForToken) return;
    const needed = await findInstances(clientOf(this.access), rules);
    const missing = needed.filter((instance) => !rights.execIn?.includes(instance));
    if (missing.length === 0) return;
    this.#mayAskForToken = false;
    const reason = printable(`The read-only key needs permission to run programs in ${missing.join(', ')}.`);
    this.#plan = (await planMoreRights(this.#plan, reason, this.#context)) ?? this.#plan;
  }
}
