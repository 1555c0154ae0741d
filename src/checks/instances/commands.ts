import { instancesByName } from '../../model/instances/index-of-instances.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { CheckInput } from '../framework/check.ts';
import { choosePattern, clientOf } from '../framework/commands.ts';
import type { Finding } from '../framework/finding.ts';

const instanceOf = ({ name }: Finding, { facts }: CheckInput) => instancesByName(facts).get(name);

/** LXD keeps no console log of a virtual machine. `info` shows the log of QEMU. */
const logPattern = (instance: InstanceFacts | undefined, input: CheckInput): string =>
  instance?.kind === 'virtual-machine' && clientOf(input) === 'lxc'
    ? 'lxc info NAME --show-log'
    : 'lxc console NAME --show-log';

export const commandToShowLog = choosePattern((finding, input) => logPattern(instanceOf(finding, input), input));

/** A start erases the console log, which may be the only record of why the instance crashed. */
export const commandToStart = choosePattern((finding, input) => {
  const instance = instanceOf(finding, input);
  return instance?.state === 'frozen' ? 'lxc start NAME' : `${logPattern(instance, input)}; lxc start NAME`;
});

/** Moving a running instance is a live migration, which most instances don't support. */
export const commandToMoveBack = choosePattern((finding, input) => {
  const { isEphemeral, startProtected, state } = instanceOf(finding, input) ?? {};
  const move = 'lxc move NAME --target ORIGIN';
  if (state === 'stopped') return move;
  // A stop deletes an ephemeral instance.
  if (state !== 'running' || isEphemeral || startProtected) return undefined;
  // If the move fails, the instance starts again where it was.
  return `lxc stop NAME && ${move}; lxc start NAME`;
});
