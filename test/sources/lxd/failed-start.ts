import { expect } from 'vitest';
import type { Rackwatch } from '../../support/labs/rackwatch.ts';

/**
 * Does ordinary work on a real server, and then lets a start fail.
 * @param client runs `lxc` or `incus` in the project `web`
 */
export async function expectFailedStart(
  rackwatch: Rackwatch,
  client: (...args: string[]) => Promise<string>,
  name: string,
): Promise<void> {
  const fails = (...args: string[]) => expect(client(...args)).rejects.toThrow();
  const isDown = (value: number | undefined) =>
    rackwatch.scrapeUntil(
      `${name} is down: ${value}`,
      (page) => page.value('rackwatch_instance_down', { name }) === value,
    );
  await client('launch', 'bb', name);
  await fails('start', name);
  await fails('exec', name, '--', 'no-such-program', 'hunter2');
  await client('stop', '--force', name);
  await fails('stop', name);
  await client('config', 'device', 'add', name, 'p', 'proxy', 'listen=tcp:192.0.2.99:80', 'connect=tcp:127.0.0.1:80');
  await isDown(0);
  expect((await rackwatch.events()).events.filter(({ level }) => level !== 'info')).toEqual([]);

  await fails('start', name);
  await isDown(1);
  const { events } = await rackwatch.events();
  expect(events.find(({ level }) => level !== 'info')).toMatchObject({
    level: 'error',
    thing: `instance.web.${name}`,
    text: expect.stringContaining('proxy device'),
  });
  expect(JSON.stringify(events)).not.toContain('hunter2');

  await client('config', 'device', 'remove', name, 'p');
  await client('start', name);
  await client('stop', '--force', name);
  await isDown(0);
  await client('delete', name);
  await isDown(undefined);
}
