import { expect, test } from 'vitest';
import { rackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { linesOf, releases } from '../../released/releases.ts';

const expected = new Map(
  releases.flatMap((release) =>
    linesOf(release, 'commands.txt').map((line) => [line.slice(2), Number(line[0])] as const),
  ),
);

test.each([...expected])('rackwatch %s ends with %d', async (line, code) => {
  const args = line.split(' ');
  // The demo sets the size of its rack once per process.
  expect(await (args[0] === 'demo' ? rackwatch : runCommand)(...args)).toMatchObject({ code });
});
