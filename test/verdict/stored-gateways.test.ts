import { expect, test } from 'vitest';
import { watch } from './assessing.ts';

const withGateways = (...ports: readonly string[]) => {
  const active = { chassis: 'c1', member: 'a' };
  const gateways = ports.map((logicalPort) => ({ network: logicalPort, logicalPort, active, candidates: [] }));
  return { ovn: [{ target: 'cluster', facts: { gateways } }] };
};

test.each([
  ['cr-incus-net3-ls-ext-lsp-router', []],
  ['cr-incus-net3-lr-lrp-ext', ['ExpectedMissing']],
])('if %s was learned as a gateway, its end gives %j', (port, checks) => {
  const read = watch();
  read(withGateways(port));
  expect(read(withGateways(), 10).incidents.map(({ cause }) => cause.check)).toEqual(checks);
});

test('a router that has lost its gateway is an outage until the gateway returns', () => {
  const withRouter = (...ports: readonly string[]) => {
    const routers = [{ network: 'incus-net3', external: [], internal: ['10.0.0.1'] }];
    return { ovn: withGateways(...ports).ovn.map((read) => ({ ...read, facts: { ...read.facts, routers } })) };
  };
  const read = watch();
  expect(read(withRouter(), 10).state, 'an isolated network').toBe('ok');
  read(withRouter('cr-incus-net3-lr-lrp-ext'));
  expect(read(withRouter(), 10, 86_400_000).incidents).toMatchObject([
    { state: 'broken', cause: { check: 'OvnGatewayUnbound' }, effects: [{ check: 'ExpectedMissing' }] },
  ]);
  expect(read(withRouter('cr-incus-net3-lr-lrp-ext'), 10).state).toBe('ok');
});
