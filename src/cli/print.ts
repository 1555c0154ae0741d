export function print(...lines: readonly string[]): void {
  for (const line of lines) process.stdout.write(`${line}\n`);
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
