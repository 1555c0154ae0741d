import { expect, test } from 'vitest';
import { parseDocument } from 'yaml';
import { listPins } from '../../src/cli/trust/pins.ts';
import { loadConfig } from '../../src/config/load.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { configFile } from '../cli/program.ts';

const load = (text: string) => ({
  ...loadConfig(configFile(text), sources, insights),
  file: undefined,
  expectations: undefined,
});
const probes = (keys: string) => `sources: { probes: { ${keys} } }\n`;
const top = (line: string) => `${probes('targets: ["tcp://h:1"]')}${line}`;
const mail = (to: string, more = '') => top(`notify: [{ mail: { to: ${to}, from: a@b, server: "h:25" }, ${more} }]`);
const lxd = (keys: string) => `sources: { lxd: { ${keys} } }`;
const named = (name: string) => probes(`targets: [{ url: "tcp://h:1", name: ${name} }]`);

test.each([
  [`${mail('[c@d]', 'weekly_report: VALUE')}\nexpectations: { state_file: /s }`, 'yes', 'true'],
  [top('reload_by_http: VALUE'), 'On', 'true'],
  [top('read_interval: VALUE'), 'off', 'false'],
  [top('insights: { redundancy: VALUE }'), 'NO', 'false'],
  [lxd('endpoints: ["unix:///s"], collectors: { images: VALUE }'), 'no', 'false'],
  [mail('VALUE'), 'c@d', '[c@d]'],
  [mail('[c@d]', 'severities: VALUE'), 'critical', '[critical]'],
  [lxd('endpoints: VALUE'), '"unix:///s"', '["unix:///s"]'],
  [probes('targets: VALUE'), '"tcp://h:1"', '["tcp://h:1"]'],
])('in %j, %s means %s', (text, short, long) => {
  expect(load(text.replace('VALUE', short))).toEqual(load(text.replace('VALUE', long)));
});

test.each(['no', '👩\u200d💻 desk', 'two  spaces'])('a probe can have the name %s', (name) => {
  expect(load(named(name)).sources['probes']).toMatchObject({ targets: [{ name }] });
});

test.each([
  [top('reload_by_http: maybe'), ':2:17: reload_by_http: expected true or false, not text'],
  [top('hosts: no'), ':2:8: hosts: expected a list, not text'],
  [top('notify: mail'), ':2:9: notify: expected a list, not text'],
  [mail('"c@d, e@f"'), ':2:20: notify.0.mail.to.0: not a mail address'],
  [named('"a\\u202eb"'), 'name: has a control or invisible character'],
  [named('"a\\nb"'), 'name: expected one line of at most 100 characters'],
])('%j is a mistake', (text, message) => {
  expect(() => load(text)).toThrow(message);
});

test('`trust` finds a single endpoint', () => {
  const text = lxd(`endpoints: "https://h:8443", server_fingerprint: ${'ab'.repeat(32)}`);
  expect(listPins(parseDocument(text), '.')).toMatchObject([{ endpoints: ['https://h:8443'] }]);
});
