import { createInterface } from 'node:readline/promises';

export interface Prompt {
  /** An empty answer selects the default. @param option command-line option to suggest if stdin ends early */
  ask(question: string, defaultAnswer: string, option: string): Promise<string>;
  /** @param notice text that --yes prints in place of the user's answer */
  confirm(question: string, notice: string): Promise<boolean>;
  close(): void;
}

/** Reads answers from the terminal or a pipe, one per line. */
export function askUser(input: NodeJS.ReadableStream, output: NodeJS.WritableStream): Prompt {
  const readline = createInterface({ input, output });
  // Buffers lines that arrive before the question, as from a pipe.
  const answers = readline[Symbol.asyncIterator]();
  let isClosed = false;
  readline.once('close', () => {
    isClosed = true;
  });
  const askLine = async (question: string, hint: string): Promise<string> => {
    readline.setPrompt(question);
    // A pipe can end before its answers are used. In Node 24 and later, `prompt` then throws.
    if (isClosed) output.write(question);
    else readline.prompt();
    const { done, value } = await answers.next();
    if (!done) return value.trim();
    output.write('\n');
    throw new Error(`end of input without an answer: ${hint}, or use --yes to accept the defaults and confirm all`);
  };
  return {
    ask: async (question, defaultAnswer, option) =>
      (await askLine(`${question} [${defaultAnswer}]: `, `use ${option}`)) || defaultAnswer,
    confirm: async (question) => /^y(es)?$/i.test(await askLine(`${question} [y/N]: `, 'answer y')),
    close: () => readline.close(),
  };
}

/** For `--yes`: uses the default of each question, answers yes to each confirmation, and prints the confirmations. */
export const acceptDefaults = (output: NodeJS.WritableStream): Prompt => ({
  ask: async (_question, defaultAnswer) => defaultAnswer,
  confirm: async (question, notice) => {
    output.write(`${question} ${notice}\n`);
    return true;
  },
  close: () => undefined,
});
