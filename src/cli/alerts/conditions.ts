import type { FaultDefinition } from '../../checks/framework/definition.ts';
import { readShipped } from '../configure/shipped.ts';

/* The first sentence of a runbook says when its alert fires. It has each default threshold, in digits. */

/** In Markdown, on one line. */
export function readCondition({ name }: FaultDefinition): string {
  const [, paragraph = ''] = readShipped(`alerts/runbooks/${name}.md`).split(/\n\s*\n/);
  return paragraph.replaceAll(/\s+/g, ' ').split(/(?<=\.) /)[0] ?? '';
}
