import { shellWord } from '../../engine/shell-word.ts';
import { isSingleServer } from '../../model/members/cluster-size.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import type { CheckInput } from './check.ts';
import type { FaultDefinition } from './definition.ts';
import { type Finding, type Labels, labelSetsOf, lacksCollector } from './finding.ts';

export type BuildCommand = (finding: Finding, input: CheckInput) => string | undefined;

export function withCommand(finding: Finding, definition: FaultDefinition, input: CheckInput): Finding {
  const build = definition.command;
  const command = typeof build === 'string' ? fillPattern(build, finding, input) : build?.(finding, input);
  return command === undefined ? finding : { ...finding, command };
}

/** For a fault whose command depends on the object or the server. `choose` returns a pattern, such as `lxc start NAME`. */
export const choosePattern =
  (choose: BuildCommand): BuildCommand =>
  (finding, input) => {
    const pattern = choose(finding, input);
    return pattern && fillPattern(pattern, finding, input);
  };

/** Undefined if the finding lacks a label that the pattern needs, or has an action of its own. */
function fillPattern(pattern: string, finding: Finding, input: CheckInput): string | undefined {
  if (finding.action || lacksCollector(finding)) return undefined;
  const { keys, kind } = finding.subject;
  const ofInstance = kind === 'instance' || kind === 'nic' ? { project: keys[0], name: keys[1] } : {};
  const labels: Labels = { member: finding.member, ...ofInstance, ...labelSetsOf(finding)[0] };
  // A standalone server rejects --target, and an object of the whole cluster has no member.
  const needed = labels['member'] && isClustered(input) ? pattern : pattern.replaceAll(' --target MEMBER', '');
  const parts = needed
    .split(/(; | && )/)
    .map((part, index) => (index % 2 === 0 ? fillOneCommand(part, labels, input) : part));
  return parts.includes(undefined) ? undefined : parts.join('');
}

function fillOneCommand(pattern: string, labels: Labels, input: CheckInput): string | undefined {
  const words = pattern
    .split(' ')
    .map((word) => (/^[A-Z]+$/.test(word) ? asArgument(labels[word.toLowerCase()]) : word));
  if (words.includes('')) return undefined;
  if (words[0] === 'lxc') {
    const { project } = labels;
    words[0] = clientOf(input);
    if (project && project !== 'default' && !pattern.includes('PROJECT')) words.push('--project', project);
  }
  return words.map(shellWord).join(' ');
}

/** A program would read such a name as an option, or as that of a remote. */
const asArgument = (name = ''): string => (/^-|:/.test(name) ? '' : name);

function isClustered(input: CheckInput): boolean {
  const known = input.facts.of(lxdFacts).find(({ facts }) => facts.clustered !== undefined);
  return known?.facts.clustered ?? !isSingleServer(input);
}

export function clientOf({ facts, targets }: CheckInput): string {
  const server = facts.of(lxdFacts).find((target) => target.facts.server)?.facts.server;
  const isIncus = server ? server === 'incus' : targets.some(({ source }) => source === 'incus');
  return isIncus ? 'incus' : 'lxc';
}
