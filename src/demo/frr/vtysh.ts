import type { ProgramResult } from '../exec-server.ts';
import type { DemoInstance } from '../rack.ts';
import { answer } from './answers.ts';
import { type RoutingModel, routers } from './model.ts';

const STARTUP_MS = 40;

export function runVtysh(model: RoutingModel, { name }: DemoInstance, argv: readonly string[]): ProgramResult {
  const router = routers.find((candidate) => candidate.name === name);
  if (!router) return { exitCode: 127 };
  let stdout = '';
  for (const [index, argument] of argv.entries()) {
    if (argument !== '-c') continue;
    const [text, status] = answer(model, router, argv[index + 1] ?? '');
    stdout += text;
    // vtysh stops at the first command that fails.
    if (status > 1) return { stdout, exitCode: 1, takesMs: STARTUP_MS };
  }
  return { stdout, exitCode: 0, takesMs: STARTUP_MS };
}
