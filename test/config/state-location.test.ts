import { realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defaultStateFile } from '../../src/config/state-location.ts';
import { temporaryFolder } from '../support/temporary.ts';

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

function createFolders() {
  const [service, home] = [realpathSync(temporaryFolder()), temporaryFolder()];
  return { service, home, stateOf: (config: string) => defaultStateFile(config, '', service) };
}

test('a link to the configuration of the service, or to its folder, has the state of the service', () => {
  const { home, service, stateOf } = createFolders();
  writeFileSync(join(service, 'rackwatch.yaml'), '');
  symlinkSync(join(service, 'rackwatch.yaml'), join(home, 'cluster.yaml'));
  symlinkSync(service, join(home, 'etc'));
  for (const path of ['cluster.yaml', 'etc/rackwatch.yaml'])
    expect(stateOf(join(home, path))).toBe('/var/lib/rackwatch/state.json');
});

test('the state does not move with the target of any other link', () => {
  const { home, service, stateOf } = createFolders();
  const deployed = join(temporaryFolder(), '1a2b-rackwatch.yaml');
  writeFileSync(deployed, '');
  for (const folder of [service, home]) symlinkSync(deployed, join(folder, 'rackwatch.yaml'));
  expect(stateOf(join(service, 'rackwatch.yaml'))).toBe('/var/lib/rackwatch/state.json');
  expect(stateOf(join(home, 'rackwatch.yaml'))).toBe(join(home, 'state/state.json'));
});
