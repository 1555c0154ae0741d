import { SourceError } from '../../engine/errors.ts';
import { firstLine } from './json.ts';

export interface VtyshResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

interface VtyshOutcome {
  /** Replies of the successful commands, in order. */
  readonly replies: readonly string[];
  /** Error of the first command that failed. vtysh runs no commands after it. */
  readonly failure?: SourceError;
}

/** The output of this command separates the replies. */
export const SEPARATOR_COMMAND = 'show version';

/**
 * Returns arguments that run all commands in one vtysh. vtysh prints the replies without separators, so `show version`
 * runs before, between and after them. No reply can contain the output of `show version`, because JSON has no line
 * feeds in strings, and text replies contain no user-defined names.
 */
export function buildVtyshArguments(commands: readonly string[]): string[] {
  const separated = [SEPARATOR_COMMAND, ...commands.flatMap((command) => [command, SEPARATOR_COMMAND])];
  return ['vtysh', ...separated.flatMap((command) => ['-c', command])];
}

/**
 * Splits the output of one run into replies.
 * @param separator output of `show version`
 * @returns undefined if the output does not start with the separator
 * @throws SourceError protocol if the number of separators does not match the commands
 */
export function splitOutput(
  { code, stdout, stderr }: VtyshResult,
  separator: string,
  commandCount: number,
): VtyshOutcome | undefined {
  if (code !== 0 && stdout === '') throw createVtyshError(code, stdout, stderr);
  if (!stdout.startsWith(separator)) return undefined;
  const replies = stdout.slice(separator.length).split(separator);
  const lastOutput = replies.pop() as string;
  if (code === 0) {
    if (replies.length !== commandCount) throw new SourceError('protocol', 'the output of vtysh is truncated');
    return { replies };
  }
  if (replies.length >= commandCount) throw new SourceError('protocol', 'vtysh failed after its last command');
  return { replies, failure: createVtyshError(code, lastOutput, stderr) };
}

function createVtyshError(code: number, stdout: string, stderr: string): SourceError {
  // vtysh prints this warning at every start if it has no configuration file.
  const errors = stderr.replaceAll(/^% Can't open configuration file .*$/gm, '').trim();
  const text = firstLine(errors || stdout) || `vtysh exited with ${code}`;
  if (/not running|failed to connect to any daemons/i.test(errors)) return new SourceError('connect', text);
  if (/unknown command|ambiguous|incomplete/i.test(stdout)) return new SourceError('unsupported', text);
  // A daemon's error messages start with %. They get the code `protocol` for consistency with the socket transport,
  // where they fail to parse as JSON.
  return new SourceError(stdout.startsWith('%') ? 'protocol' : 'unavailable', text);
}
