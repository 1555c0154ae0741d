import { expect, test } from 'vitest';
import { systemMessage } from '../../src/engine/plain-text.ts';

test.each([
  'Get "https://user:hunter2@images.example/x": EOF',
  'dial wss://10.0.0.1:8443/1.0/operations/1/websocket?secret=hunter2: refused',
  'Failed to mount with options name=admin,secret=hunter2,mds_namespace=fs',
  'Authorization: Basic hunter2',
  'invalid line: password: hunter2',
  'Failed to run: rbd --key hunter2 map',
  'invalid value: password="a hunter2"',
  '{"token": "hunter2"}',
])('a message loses the secret in %s', (text) => {
  expect(systemMessage(text)).toContain('<secret>');
  expect(systemMessage(text)).not.toContain('hunter2');
});

test('a long message is one line that keeps its start and its end', () => {
  const text = systemMessage(`Failed to run:\n\u001b${'word '.repeat(4000)}No space left`);
  expect(text).toMatch(/^Failed to run: word .*….* No space left$/);
  expect(text.length).toBeLessThanOrEqual(500);
});
