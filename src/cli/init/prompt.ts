import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';

export interface Prompt {
  /** Whether a person answers at a terminal. */
  readonly isInteractive: boolean;
  /** With `--yes`, a question for an optional secret would wait for an input that no script sends. */
  readonly acceptsDefaults?: boolean;
  /**
   * An empty answer selects the default.
   * @param option command-line option to suggest if the input has ended; without it, the default applies then
   */
  ask(question: string, defaultAnswer: string, option?: string): Promise<string>;
  /**
   * Does not show the answer. Empty if the input has ended.
   * @param heading matches a line that may come before the answer
   */
  askSecret(question: string, heading?: RegExp): Promise<string>;
  /**
   * A question whose default is no, and without whose answer the command can't go on.
   * @param option the command-line option with which a script answers
   */
  confirm(question: string, option: string): Promise<boolean>;
  /** A question whose default is no. That also applies with --yes, and at the end of the input. */
  offer(question: string, option?: string): Promise<boolean>;
  /**
   * A question whose default is yes. An empty line of a pipe means no, which scripts rely on.
   * @param notice text that --yes prints in place of the user's answer
   */
  recommend(question: string, notice: string): Promise<boolean>;
  close(): void;
}

type Input = NodeJS.ReadableStream & { readonly isTTY?: boolean };

/** Reads lines. A terminal only shows what is typed while a question that is not secret waits for its answer. */
function openLines(input: Input, output: NodeJS.WritableStream) {
  let isEchoOn = false;
  const echo = new Writable({
    write(chunk, _encoding, done) {
      if (isEchoOn) output.write(chunk);
      done();
    },
  });
  Object.assign(echo, { columns: (output as { readonly columns?: number }).columns });
  const terminal = input.isTTY === true;
  const readline = createInterface({ input, output: echo, terminal, historySize: 0 });
  // Buffers lines that arrive before the question, as from a pipe.
  const answers = readline[Symbol.asyncIterator]();
  let isClosed = false;
  readline.once('close', () => {
    isClosed = true;
  });
  // By default, Ctrl-C only ends the input, which would count as an answer.
  readline.once('SIGINT', () => {
    // A real signal would reach its listener only after the next typed line.
    if (!process.emit('SIGINT', 'SIGINT')) process.kill(process.pid, 'SIGINT');
  });
  const read = async (question: string, isSecret = false, heading?: RegExp): Promise<string | undefined> => {
    isEchoOn = !isSecret;
    readline.setPrompt(question);
    // A pipe can end before its answers are used. `prompt` then throws.
    if (isClosed || isSecret) output.write(question);
    else readline.prompt();
    let line = await answers.next();
    while (!line.done && heading?.test(line.value.trim())) line = await answers.next();
    const { done, value } = line;
    isEchoOn = false;
    if (done || isSecret || !terminal) output.write('\n');
    return done ? undefined : value.trim();
  };
  return { read, close: () => readline.close() };
}

const isYes = (answer = ''): boolean => /^y(es)?$/i.test(answer);

/** Reads answers from the terminal or a pipe, one per line. */
export function askUser(input: Input, output: NodeJS.WritableStream): Prompt {
  const { close, read } = openLines(input, output);
  const readRequired = async (question: string, hint: string): Promise<string> => {
    const answer = await read(question);
    if (answer !== undefined) return answer;
    throw new Error(`end of input without an answer: ${hint}`);
  };
  return {
    isInteractive: input.isTTY === true,
    async ask(question, defaultAnswer, option) {
      const text = `${question} [${defaultAnswer}]: `;
      return (
        (await (option === undefined
          ? read(text)
          : readRequired(text, `use ${option}, or use --yes to accept the defaults`))) || defaultAnswer
      );
    },
    askSecret: async (question, heading) => (await read(`${question} (not shown): `, true, heading)) ?? '',
    confirm: async (question, option) => isYes(await readRequired(`${question} [y/N]: `, `answer y, or use ${option}`)),
    offer: async (question) => isYes(await read(`${question} [y/N]: `)),
    async recommend(question) {
      const answer = await read(`${question} [${input.isTTY ? 'Y/n' : 'y/N'}]: `);
      return answer === '' ? input.isTTY === true : isYes(answer);
    },
    close,
  };
}

/** For `--yes`: takes the default of each question, and prints the answers to those that are yes or no. Secrets have no default. */
export function acceptDefaults(input: Input, output: NodeJS.WritableStream): Prompt {
  let user: Prompt | undefined;
  const decline = async (question: string, option?: string) => {
    output.write(`${question} No.${option === undefined ? '' : ` To say yes, add ${option}`}\n`);
    return false;
  };
  return {
    isInteractive: false,
    acceptsDefaults: true,
    ask: async (_question, defaultAnswer) => defaultAnswer,
    askSecret(question, heading) {
      user ??= askUser(input, output);
      return user.askSecret(question, heading);
    },
    confirm: decline,
    offer: decline,
    async recommend(question, notice) {
      output.write(`${question} ${notice}\n`);
      return true;
    },
    close: () => user?.close(),
  };
}
