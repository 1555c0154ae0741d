import { expect, test } from 'vitest';
import { ovnConfig } from '../../../src/sources/ovn/config.ts';

const problemsOf = (config: object) =>
  ovnConfig.safeParse(config).error?.issues.map(({ message, path }) => `${path.join('.')}: ${message}`);

test.each(['tcp:10.0.0.1:6642', 'tcp://10.0.0.1:6642', 'tcp:[fd00::1]:6642', 'tcp:ovn1:6642', 'unix:/run/sb.sock'])(
  'accepts %s',
  (address) => expect(ovnConfig.parse({ southbound: [address] }).southbound).toEqual([address]),
);

test('rejects a server that is listed with and without slashes', () => {
  const southbound = ['tcp:10.0.0.1:6642', 'tcp://10.0.0.1:6642', 'tcp://10.0.0.2:6642'];
  expect(() => ovnConfig.parse({ southbound })).toThrow('a server is listed twice');
});

test('rejects a repeated address', () => {
  expect(problemsOf({ southbound: ['tcp:a:6642', 'tcp:a:6642'] })).toEqual(['southbound: a server is listed twice']);
});

test.each(['tcp:a/b:6642', 'tcp:/a:6642', 'tcp:a:0', 'a:6642'])('rejects %s with the path of its key', (address) => {
  expect(problemsOf({ southbound: [address] })).toEqual([expect.stringContaining('southbound.0: not an OVSDB server')]);
});
