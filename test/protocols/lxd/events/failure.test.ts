import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { decodeEvent } from '../../../../src/protocols/lxd/events/event.ts';
import { Journal } from '../../../../src/protocols/lxd/events/journal.ts';

describe.each(['5.0.2', '5.21.7', '6.9'])('the failed operations of LXD %s', (release) => {
  const file = new URL(`../../../fixtures/lxd-${release}/failed-operations.jsonl`, import.meta.url);
  const events = readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .flatMap((line) => decodeEvent(line) ?? []);
  const journal = new Journal();
  journal.add({ kind: 'lifecycle', action: 'instance-created', instance: { project: 'web', name: 'new' }, at: 1 });
  for (const event of [...events, ...events]) journal.add(event);

  test('name their instance once, also for a start of all instances, and leave out needless starts', () => {
    const starts = journal.failures.filter(({ description }) => /start/i.test(description));
    expect(
      starts.map(({ entity, error, isNew }) => [`${entity?.project}/${entity?.name}`, isNew, error.slice(0, 23)]),
    ).toEqual([
      ...Array.from({ length: 3 }, () => ['web/app', false, 'Failed start validation']),
      ['web/new', true, 'Error occurred when sta'],
    ]);
  });

  test('are not of a new instance if a list from before its first start arrives late', () => {
    const late = new Journal();
    const instance = { project: 'web', name: 'new' };
    for (const action of ['instance-created', 'instance-started'])
      late.add({ kind: 'lifecycle', action, instance, at: 1 });
    late.setNew(instance, true);
    for (const event of events) late.add(event);
    expect(late.failures.filter(({ entity }) => entity?.name === 'new')).toMatchObject([{ isNew: false }]);
  });

  test('list no failed command, and keep neither its arguments nor its environment', () => {
    expect(journal.failures.map(({ error }) => error)).not.toContain('Command not found');
    expect(JSON.stringify(events)).toContain('Command not found');
    expect(JSON.stringify(events)).not.toMatch(/secret|PATH/);
  });
});
