import { expect, test, vi } from 'vitest';
import { Secret } from '../../../src/protocols/secret.ts';
import { SshTunnel } from '../../../src/protocols/ssh/ssh.ts';

test('reads the key again after it was unreadable or invalid', async () => {
  const readKey = vi.fn((): string => {
    throw new Error('the key is missing');
  });
  const key_file = new Secret(readKey);
  // No attempt has a valid key, so nothing connects to the port.
  const tunnel = new SshTunnel({ address: '127.0.0.1', port: 0, user: 'rackwatch', key_file, host_keys: [] });
  await expect(tunnel.dial('/bgpd.vty')).rejects.toThrow('the key is missing');
  readKey.mockReturnValueOnce('not a key');
  await expect(tunnel.dial('/bgpd.vty')).rejects.toThrow('Cannot parse privateKey');
  await expect(tunnel.dial('/bgpd.vty')).rejects.toThrow('the key is missing');
  await tunnel.close();
});
