import { faultsByName } from '../../checks/index.ts';
import { mapRules, type RuleFile } from '../../rules/rule.ts';
import { readCondition } from './conditions.ts';

/** Adds a comment to each alert that says when it fires. A rule with a condition shows its delay itself. */
export const withComments = (file: RuleFile): RuleFile =>
  mapRules(file, (commented) => {
    const { comment, rule } = commented;
    const fault = faultsByName.get(rule.alert ?? '');
    // The runbooks of these alerts describe their checks, which see more.
    if (!fault || file.name === 'bmc-probe') return commented;
    const delay = fault.alert.for && !rule.for ? ` Delay: ${fault.alert.for[0]}.` : '';
    return { ...commented, comment: [...wrap(withoutLinks(readCondition(fault)) + delay), ...comment] };
  });

const withoutLinks = (markdown: string): string => markdown.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1');

/** Breaks a text at spaces, but not before a percent sign. */
const wrap = (text: string): readonly string[] => text.match(/\S.{0,124}(?= [^%]|$)|\S+/g) ?? [];
