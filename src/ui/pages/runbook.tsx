import type { Content } from '../context.ts';

/** @param html a rendered file of the package, which has no foreign text */
export const runbook = (name: string, html: string): Content => ({
  title: name === 'README' ? 'Runbooks' : name,
  body: <article class="card prose" dangerouslySetInnerHTML={{ __html: html }} />,
});
