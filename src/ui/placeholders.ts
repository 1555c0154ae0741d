import type { CheckInput } from '../checks/framework/check.ts';
import { clientOf } from '../checks/framework/commands.ts';
import { type Finding, labelSetsOf } from '../checks/framework/finding.ts';
import { shellWord } from '../engine/shell-word.ts';
import { knownInstances } from '../model/instances/index-of-instances.ts';

type Values = Readonly<Record<string, string | undefined>>;

/** The values of the words in capitals that the commands of the runbooks have. */
function valuesOf(finding: Finding, { facts }: CheckInput): Values {
  const { keys, kind } = finding.subject;
  const [{ device, osd, peer, pool, project, proxy, router, switch: switchName, zone } = {}] = labelSetsOf(finding);
  const common = {
    PROJECT: project,
    BACKEND: proxy,
    N: osd,
    POOL: pool,
    PEER: peer,
    DEVICE: device,
    SWITCH: switchName,
    ZONE: zone,
  };
  const inProject = (name: string | undefined, values: Values) => ({
    ...common,
    ...values,
    PROJECT: name,
    P: name,
  });
  if (kind === 'instance' || kind === 'nic') return inProject(keys[0], { NAME: keys[1], INSTANCE: keys[1] });
  if (kind === 'program' || kind === 'dns') return inProject(keys[1], { INSTANCE: keys[2] });
  if (kind === 'network' && keys.length === 2) return inProject(keys[0], { NETWORK: keys[1] });
  if (kind === 'northbound' || kind === 'southbound') return { ...common, ID: keys[0] };
  if (kind === 'project') return inProject(keys[0], {});
  const [namesake, other] = (router && knownInstances(facts)?.filter(({ name }) => name === router)) || [];
  return namesake && !other ? inProject(namesake.project, { ROUTER: router }) : common;
}

/** A value that needs quotes only replaces a whole word that one shell reads. Elsewhere, the placeholder stays. */
export function fillCommands(code: string, values: Values): string {
  return code.replaceAll(/(?<![\w$-])[A-Z]+(?![\w-])/g, (word, at: number) => {
    const value = values[word];
    // A program would read a name with a leading dash as an option.
    if (!value || value.startsWith('-')) return word;
    if (shellWord(value) === value) return value;
    const before = code.slice(code.lastIndexOf('\n', at) + 1, at);
    const isOwnWord = /^(?!.*\bssh )[^'"]* $/.test(before) && /^[\s;]?$/.test(code.charAt(at + word.length));
    return isOwnWord ? shellWord(value) : word;
  });
}

/** The runbooks are written for LXD's snap, and for OVN's northbound database. */
const forIncus = (code: string): string =>
  code
    .replaceAll(/(?<=^|[;&|] |')lxc /gm, 'incus ')
    .replaceAll('snap.lxd.daemon', 'incus')
    .replaceAll('/var/snap/lxd/common/lxd', '/var/lib/incus');

const forSouthbound = (code: string): string =>
  code
    .replaceAll('ovnnb_db.ctl cluster', 'ovnsb_db.ctl cluster')
    .replaceAll(/(?<=cluster\/\w+ )OVN_Northbound/g, 'OVN_Southbound');

/** Adapts the commands of a runbook to a fault. @param onlyServer its name, if there is only one server */
export function commandsFor(finding: Finding, input: CheckInput, onlyServer?: string): (code: string) => string {
  const values = { ...valuesOf(finding, input), MEMBER: finding.member || onlyServer };
  const isIncus = clientOf(input) === 'incus';
  const isSouthbound = [finding.subject.kind, labelSetsOf(finding)[0]?.['db']].includes('southbound');
  return (code) => {
    const adapted = isIncus ? forIncus(code) : code;
    return fillCommands(isSouthbound ? forSouthbound(adapted) : adapted, values);
  };
}
