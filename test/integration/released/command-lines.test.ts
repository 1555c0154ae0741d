import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { rackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { listOptions } from '../../released/names.ts';
import { INTERFACE, linesOf } from '../../released/releases.ts';

// test/released/interface.test.ts requires an upgrade step for these.
const current = listOptions(fileURLToPath(new URL('../../..', import.meta.url)));
const released = linesOf(INTERFACE, 'options.txt');
const isRemoved = (name: string): boolean => released.includes(name) && !current.includes(name);

const commands = linesOf(INTERFACE, 'commands.txt')
  .map((line) => ({ code: Number(line[0]), args: line.split(' ').slice(1) }))
  .filter(
    ({ args: [command = '', ...words] }) =>
      !isRemoved(command) && !words.some((word) => isRemoved(`${command} ${word}`)),
  );

test.each(commands)('rackwatch $args ends with $code', async ({ args, code }) => {
  // The demo sets the size of its rack once per process.
  expect(await (args[0] === 'demo' ? rackwatch : runCommand)(...args)).toMatchObject({ code });
});
