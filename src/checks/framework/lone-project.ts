import { hasOnlyDefaultProject, isSingleServer } from '../../model/members/cluster-size.ts';
import type { CheckInput } from './check.ts';
import { type Finding, titleOf } from './finding.ts';

/** Whether texts call `default/web` just `web`. Names in labels, ids and files always have their project. */
export const hasLoneProject = (input: Pick<CheckInput, 'facts' | 'remembered'>): boolean =>
  isSingleServer(input) && hasOnlyDefaultProject(input.facts);

/** Only at the start of a word, so that a path such as `storage-pools/default/containers` is kept. */
export const withoutDefaultProject = (text: string): string => text.replaceAll(/(?<![^ (])default\//g, '');

/** Shortens the names in the texts of a finding. `details` has the words of the monitored system, and is kept. */
export function withShortNames(finding: Finding): Finding {
  const short = { ...finding, title: titleOf(finding) };
  for (const field of ['title', 'text', 'brief', 'plural', 'hint', 'alertHint'] as const) {
    const text = short[field];
    if (text !== undefined) short[field] = withoutDefaultProject(text);
  }
  return short;
}
