import { posix } from 'node:path';
import { expect } from 'vitest';

/**
 * Requests the overview, a runbook, and every file that a browser would load for them.
 * @param get returns the body of a path, and fails unless the status is 200
 */
export async function expectPagesWithFiles(get: (path: string) => Promise<string>): Promise<void> {
  expect(await get('/runbooks/InstanceDown')).toContain('Diagnosis');
  const page = await get('/');
  const files = new Set([...page.matchAll(/="\.(\/assets\/[^"]+)"/g)].map(([, path = '']) => path));
  for (const file of files)
    for (const [, imported = ''] of (await get(file)).matchAll(/^import .* from '(.+)';$/gm))
      files.add(posix.join(posix.dirname(file), imported));
  expect([...files]).toEqual(
    expect.arrayContaining(['/assets/style.css', '/assets/idiomorph.js', '/assets/usage/format.js']),
  );
}

/** Returns the body of a URL, and fails unless the status is 200. @param login `USER:PASSWORD` */
export async function fetchText(url: string, login?: string): Promise<string> {
  const response = await fetch(url, { headers: login ? { authorization: `Basic ${btoa(login)}` } : {} });
  expect(response.status, url).toBe(200);
  return response.text();
}
