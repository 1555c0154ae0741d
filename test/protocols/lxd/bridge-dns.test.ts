import { expect, test } from 'vitest';
import { gatewayNameOf } from '../../../src/protocols/lxd/bridge-dns.ts';

test.each([
  ['incus', {}, '_gateway.incus'],
  ['incus', { mode: 'none' }, undefined],
  ['incus', { domain: 'none' }, undefined],
  ['lxd', { domain: 'none' }, '_gateway.none'],
])('a bridge of %s with %j serves the name %s', (server, settings, name) => {
  expect(gatewayNameOf(settings, server)).toBe(name);
});
