import { codeOf, describeError } from '../../engine/errors.ts';
import { systemMessage } from '../../engine/plain-text.ts';
import type { GuestOptions, LxdExec } from '../../protocols/lxd/exec.ts';
import { type GuestProgram, guestPrograms, ipv4ByAddress } from '../../protocols/probe/guest-programs.ts';
import type { Obstacle } from './facts.ts';

/** The user `nobody`, and messages in English. The instance's own variables, such as `http_proxy`, still apply. */
const asNobody: GuestOptions = { user: 65534, group: 65534, environment: { LC_ALL: 'C' } };

/** SIGKILL and SIGTERM, as from a restart of the instance. */
const killedCodes = [137, 143];

/** The result of a request, or why it was not sent. */
export type Reply = 'answer' | 'refusal' | 'resolve' | 'connect' | Obstacle;

export interface Replies {
  /** With the address family that the program chooses. */
  readonly anyFamily: Reply;
  /** Undefined if IPv4 was not tested. */
  readonly ipv4?: Reply | undefined;
}

/** Requests URLs with the programs that one instance has. */
export class GuestClient {
  readonly #exec: Pick<LxdExec, 'run'>;
  /** By URL, the IPv4 address that has answered BusyBox last. */
  readonly #addresses = new Map<string, string>();
  #programIndex = 0;

  constructor(exec: Pick<LxdExec, 'run'>) {
    this.#exec = exec;
  }

  /** Begins with the program that has worked last. Never rejects. */
  async request(url: string, testsIpv4: boolean): Promise<Replies> {
    for (const [index, program] of [...guestPrograms.entries()].slice(this.#programIndex)) {
      try {
        const { anyFamily, ipv4 } = await this.#tryProgram(program, url, testsIpv4);
        if (!anyFamily) continue;
        if (typeof anyFamily === 'string') this.#programIndex = index;
        return { anyFamily, ipv4 };
      } catch (error) {
        if (codeOf(error) !== 'not_found') return { anyFamily: describeRefusal(error) };
      }
    }
    this.#programIndex = 0;
    return { anyFamily: { kind: 'program', reason: 'it has neither curl, nor wget and timeout' } };
  }

  async #tryProgram(program: GuestProgram, url: string, testsIpv4: boolean) {
    const command = program.command(url);
    const ipv4Command = testsIpv4 ? program.ipv4Command?.(url) : undefined;
    if (ipv4Command && (await this.#passes(program, ipv4Command)))
      return { anyFamily: 'answer', ipv4: 'answer' } as const;
    const [anyFamily, ipv4] = await Promise.all(
      ipv4Command
        ? [this.#diagnose(program, command), this.#diagnose(program, ipv4Command)]
        : [this.#tryTwice(program, command), testsIpv4 ? this.#tryIpv4Address(program, url) : undefined],
    );
    return { anyFamily, ipv4 };
  }

  /** @returns undefined if the instance finds no IPv4 address for the URL */
  async #tryIpv4Address(program: GuestProgram, url: string): Promise<Reply | undefined> {
    try {
      const known = this.#addresses.get(url);
      if (known && (await this.#passes(program, ipv4ByAddress.command(url, known)))) return 'answer';
      // The site may have moved.
      this.#addresses.delete(url);
      const { stdout } = await this.#exec.run(ipv4ByAddress.lookup(url), asNobody);
      const address = ipv4ByAddress.parseLookup(stdout);
      if (!address) return undefined;
      const reply = await this.#diagnose(program, ipv4ByAddress.command(url, address));
      if (reply === 'answer') this.#addresses.set(url, address);
      return reply;
    } catch (error) {
      return codeOf(error) === 'not_found' ? undefined : describeRefusal(error);
    }
  }

  async #tryTwice(program: GuestProgram, command: readonly string[]): Promise<Reply | undefined> {
    return (await this.#passes(program, command)) ? 'answer' : this.#diagnose(program, command);
  }

  /** Recording the output costs the server four times as much, so the first attempt doesn't. */
  async #passes(program: GuestProgram, command: readonly string[]): Promise<boolean> {
    const { code } = await this.#exec.run(command, { ...asNobody, 'record-output': false });
    return code === 0 || program.interpret(code, '') === 'answer';
  }

  /** @returns undefined if the program doesn't take these options */
  async #diagnose(program: GuestProgram, command: readonly string[]): Promise<Reply | undefined> {
    const { code, stderr } = await this.#exec.run(command, asNobody);
    const outcome = code === 0 ? 'answer' : program.interpret(code, stderr);
    if (outcome === 'unsuitable') return undefined;
    if (outcome !== 'unclear') return outcome;
    return killedCodes.includes(code)
      ? { kind: 'unread', reason: 'its last request was interrupted' }
      : { kind: 'program', reason: `its ${program.name} ends with the status ${Number(code)}` };
  }
}

export const describeRefusal = (error: unknown): Obstacle =>
  ['auth', 'forbidden'].includes(codeOf(error))
    ? { kind: 'rights', reason: 'rackwatch may not run programs in it' }
    : { kind: 'unread', reason: systemMessage(describeError(error)) };
