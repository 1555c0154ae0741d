import type { TargetView } from '../../engine/target.ts';

const INTERVAL_MS = 500;
const MAX_NAMES = 3;

interface App {
  views(): readonly Pick<TargetView, 'lastCycle' | 'source' | 'target'>[];
}

interface Terminal {
  readonly isTTY?: boolean;
  write(text: string): unknown;
}

/** Shows the pending targets on a terminal. Returns a function that stops the updates and clears the line. */
export function showProgress(app: App, terminal: Terminal): () => void {
  if (!terminal.isTTY) return () => undefined;
  const start = performance.now();
  const timer = setInterval(() => {
    const views = app.views();
    const pending = views.filter(({ lastCycle }) => !lastCycle).map(({ source, target }) => `${source} ${target}`);
    const names = pending.slice(0, MAX_NAMES);
    if (pending.length > MAX_NAMES) names.push(`${pending.length - MAX_NAMES} more`);
    const waitingSuffix = pending.length === 0 ? '' : `, waiting for ${names.join(', ')}`;
    const seconds = Math.round((performance.now() - start) / 1000);
    terminal.write(
      `\r\u001b[K${views.length - pending.length} of ${views.length} targets read after ${seconds} s${waitingSuffix}`,
    );
  }, INTERVAL_MS);
  return () => {
    clearInterval(timer);
    terminal.write('\r\u001b[K');
  };
}
