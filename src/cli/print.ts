let redirected: NodeJS.WriteStream | undefined;

/** The stream for the text that people read. */
export const textStream = (): NodeJS.WriteStream => redirected ?? process.stdout;

export function print(...lines: readonly string[]): void {
  for (const line of lines) textStream().write(`${line}\n`);
}

export async function withTextOn<T>(stream: NodeJS.WriteStream, work: () => Promise<T>): Promise<T> {
  redirected = stream;
  try {
    return await work();
  } finally {
    redirected = undefined;
  }
}

const signals = ['SIGINT', 'SIGTERM'] as const;

/** Runs `end` after the work, also if that fails or a signal ends the process. */
export async function endWith<T>(end: () => void, work: () => Promise<T>): Promise<T> {
  const onSignal = (signal: NodeJS.Signals) => {
    end();
    process.kill(process.pid, signal);
  };
  for (const signal of signals) process.once(signal, onSignal);
  try {
    return await work();
  } finally {
    end();
    for (const signal of signals) process.off(signal, onSignal);
  }
}
