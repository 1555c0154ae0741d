import { vi } from 'vitest';
import { disk } from '../../../src/archive/disk.ts';

/**
 * Lets each read of some stored files fail. Tests may run as root, for whom the mode of a file has no effect.
 * @returns a function that ends this
 */
export function denyReads(isDenied: (file: string) => boolean, code = 'EACCES'): () => void {
  const realCall = disk.call;
  const spy = vi.spyOn(disk, 'call').mockImplementation((name, ...args) => {
    const file = String(args[0]);
    if (['read', 'append', 'appendDurably'].includes(name) && isDenied(file))
      throw Object.assign(new Error(`${code}: open '${file}'`), { code });
    return Reflect.apply(realCall, disk, [name, ...args]);
  });
  return () => spy.mockRestore();
}
