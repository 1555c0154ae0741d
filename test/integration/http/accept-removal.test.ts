import { writeFileSync } from 'node:fs';
import bcrypt from 'bcryptjs';
import { expect, test } from 'vitest';
import type { DatedFinding } from '../../../src/checks/framework/finding.ts';
import { loadWebConfig } from '../../../src/http/web-config.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { cause } from '../../alerts/messages/play.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { watchRackWith } from '../../verdict/watched-rack.ts';

const login = { authorization: `Basic ${Buffer.from('ann:secret').toString('base64')}` };
const keyOf = (router: string) => `ExpectedMissing missing.frr.${router}.daemon.bgpd`;
const lostDaemons = (findings: readonly DatedFinding[]) =>
  findings.map(({ key }) => key).filter((key) => key.endsWith('.daemon.bgpd') && key.startsWith('ExpectedMissing'));

test('"Removed on purpose" forgets one missing thing, and not its namesakes or what is declared', async () => {
  const webFile = temporaryFile('web.yml');
  writeFileSync(webFile, `basic_auth_users:\n  ann: ${bcrypt.hashSync('secret', 4)}\n`);
  const { app, rack, scrapeUntil, server } = await watchRackWith(loadWebConfig(webFile), ['frr']);
  const overview = async () => (await server.inject({ url: '/', headers: login })).body;
  await scrapeUntil((findings) => expect(findings.filter(({ awaitsFirstRead }) => awaitsFirstRead)).toEqual([]));
  cause('bgp-gone')(rack.state);
  await scrapeUntil((findings) => expect(lostDaemons(findings)).toHaveLength(3));
  expect(await overview()).toMatch(/Removed on purpose….*--source frr --target frr1 --kind daemon --name bgpd/s);

  Object.assign(app.config, { accept_by_http: true });
  app.config.expectations.expected.push({ source: 'frr', target: 'frr2', kind: 'daemon', name: 'bgpd' });
  const page = await overview();
  expect(page).toContain('name="removed"');
  const [, token = ''] = /name="token" value="([^"]*)"/.exec(page) ?? [];
  const remove = async (router: string) => {
    const headers = { 'content-type': 'application/x-www-form-urlencoded', ...login };
    const payload = String(new URLSearchParams({ token, finding: keyOf(router), removed: '' }));
    return server.inject({ method: 'POST', url: '/accept', headers, payload });
  };
  const responses = [await remove('frr1'), await remove('frr1'), await remove('frr2')];
  expect(responses.map(({ statusCode }) => statusCode)).toEqual([303, 404, 404]);
  expect(lostDaemons(findingsOf(app.verdict()))).toEqual([keyOf('frr2'), keyOf('frr3')]);
  const confirmation = await server.inject({ url: String(responses[0]?.headers.location).slice(1), headers: login });
  expect(confirmation.body).toContain('Accepted the removal of bgpd of frr1');
  expect(await overview()).not.toContain('Accepted the removal');
});
