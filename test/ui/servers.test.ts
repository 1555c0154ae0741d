import { expect, test } from 'vitest';
import { renderAt, rowsOf } from './render.ts';

test('the table marks the reachable servers that need a reboot', () => {
  const members = ['a', 'b', 'c'].map((name) => ({ name, url: '', status: 'online', roles: [] }));
  const lxd = [
    { target: 'cluster', facts: { members, maintenance: [] } },
    { target: 'a', facts: { osNeedsReboot: true } },
    { target: 'b', facts: {} },
    { target: 'c', facts: { osNeedsReboot: true }, up: false },
  ];
  const marked = rowsOf(renderAt('/servers', { lxd }), 'Servers').filter((row) => /needs a reboot/.test(row.join()));
  expect(marked.map(([name]) => name)).toEqual(['a']);
});
