import { expect, test } from 'vitest';
import { merge } from '../../src/engine/merge.ts';

test('additions replace keys of the base, which stays as it is', () => {
  const base = { member: 'abydos', state: 'up' };
  expect(merge(base, { state: 'down', device: 'eth0' })).toEqual({ member: 'abydos', state: 'down', device: 'eth0' });
  expect(base).toEqual({ member: 'abydos', state: 'up' });
});

test('a key __proto__ in the JSON of a server does not change the prototype', () => {
  const merged = merge({ name: 'web1' }, JSON.parse('{"__proto__":{"status":"Running"}}'));
  expect(Object.getPrototypeOf(merged)).toBe(Object.prototype);
});
