import { expect, test } from 'vitest';
import { defaultStateFile } from '../../src/config/state-location.ts';

test.each([
  ['/etc/rackwatch/rackwatch.yaml', '', '/var/lib/rackwatch/state.json'],
  ['/etc/rackwatch/rackwatch.yaml', '/var/lib/rackwatch', '/var/lib/rackwatch/state.json'],
  ['/etc/rackwatch/rackwatch.yaml', '/var/lib/b:/var/lib/c', '/var/lib/b/state.json'],
  ['/nix/store/1a2b-rackwatch.yaml', '/var/lib/rackwatch', '/var/lib/rackwatch/state.json'],
  ['/etc/rackwatch/lab.yml', '/var/lib/rackwatch', '/var/lib/rackwatch/state-lab.json'],
  ['/etc/rackwatch/lab.yml', '', '/var/lib/rackwatch/state-lab.json'],
  ['/etc/rackwatch/lab/rackwatch.yaml', '', '/var/lib/rackwatch/state-lab-rackwatch.json'],
  ['/etc/rackwatch-lab/rackwatch.yaml', '', '/etc/rackwatch-lab/state/state.json'],
  ['/srv/x/../monitoring/lab.yaml', '', '/srv/monitoring/state/state-lab.json'],
])('the state of %s, with STATE_DIRECTORY="%s", is %s', (config, stateDirectory, expected) => {
  expect(defaultStateFile(config, stateDirectory)).toBe(expected);
});
