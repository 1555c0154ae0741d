import { readdir, readFile } from 'node:fs/promises';
import type { FastifyInstance } from 'fastify';

const folder = new URL('../../alerts/runbooks/', import.meta.url);

/** The HTML of a shipped runbook. The name may end in `.md`, as in the links of alerts and between runbooks. */
export async function readRunbook(name: string): Promise<string | undefined> {
  const file = `${name.replace(/\.md$/, '')}.md`;
  if (!(await readdir(folder)).includes(file)) return undefined;
  // Loaded on first use, because most processes never show a runbook.
  const { renderMarkdown } = await import('../ui/markdown.ts');
  return renderMarkdown(await readFile(new URL(file, folder), 'utf8'));
}

/** `GET /runbooks/NAME` */
export function runbookRoute(server: FastifyInstance): void {
  server.get<{ Params: { name: string } }>('/runbooks/:name', async ({ params }, reply) => {
    const html = await readRunbook(params.name);
    if (html === undefined) return reply.code(404).send('There is no such runbook.\n');
    return reply.type('text/html; charset=utf-8').send(`<!doctype html><title>rackwatch</title>${html}`);
  });
}
