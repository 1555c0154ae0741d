import { shellWord } from '../engine/shell-word.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import type { CheckInput } from './check.ts';
import type { FaultDefinition } from './definition.ts';
import { type Finding, type Labels, labelSetsOf, lacksCollector } from './finding.ts';

/** Fills in the command of the definition, unless the finding lacks a label for it, or has an action of its own. */
export function withCommand(finding: Finding, { command }: FaultDefinition, input: CheckInput): Finding {
  if (typeof command === 'function') {
    const own = command(finding, input);
    return own === undefined ? finding : { ...finding, command: own };
  }
  if (!command || finding.action || lacksCollector(finding)) return finding;
  const { keys, kind } = finding.subject;
  const ofInstance = kind === 'instance' || kind === 'nic' ? { project: keys[0], name: keys[1] } : {};
  const labels: Labels = { member: finding.member, ...ofInstance, ...labelSetsOf(finding)[0] };
  const { project } = labels;
  const words = command
    .split(' ')
    .map((word) => (/^[A-Z]+$/.test(word) ? asArgument(labels[word.toLowerCase()]) : word));
  if (words.includes('')) return finding;
  if (words[0] === 'lxc') {
    words[0] = clientOf(input);
    if (project && project !== 'default' && !command.includes('PROJECT')) words.push('--project', project);
  }
  return { ...finding, command: words.map(shellWord).join(' ') };
}

/** A program would read such a name as an option, or as that of a remote. */
const asArgument = (name = ''): string => (/^-|:/.test(name) ? '' : name);

export function clientOf({ facts, targets }: CheckInput): string {
  const server = facts.of(lxdFacts).find((target) => target.facts.server)?.facts.server;
  const isIncus = server ? server === 'incus' : targets.some(({ source }) => source === 'incus');
  return isIncus ? 'incus' : 'lxc';
}
