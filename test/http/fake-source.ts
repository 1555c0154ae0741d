import pino, { type Logger } from 'pino';
import { z } from 'zod';
import { App } from '../../src/app.ts';
import type { DemoControls } from '../../src/engine/demo-controls.ts';
import { SourceError } from '../../src/engine/errors.ts';
import { type AnyInsight, defineFacts } from '../../src/engine/insight.ts';
import { gauge } from '../../src/engine/metric.ts';
import { defineSource } from '../../src/engine/source.ts';
import { Secret } from '../../src/protocols/secret.ts';
import { fakeProfile } from '../support/fakes/profile.ts';
import { temporaryFile } from '../support/temporary.ts';

interface FakeFacts {
  readonly things: number;
}

interface Options {
  readonly things?: number;
  readonly minAgeMs?: number;
  readonly hangs?: boolean;
  readonly failsWith?: string;
  readonly demo?: DemoControls;
  readonly scrapeTimeoutMs?: number;
  readonly hosts?: readonly string[];
  readonly login?: 'none';
  readonly log?: Logger;
}

const value = gauge('fake_value', { help: 'A value.', labels: ['thing'] });
const doubled = gauge('rackwatch_doubled', { help: 'Twice the things of all targets.' });
const fakeFacts = defineFacts<FakeFacts>('fake');

const doubling: AnyInsight = {
  name: 'doubled',
  help: 'Twice the things.',
  metrics: [doubled],
  derive({ facts, emit }) {
    const count = facts.of(fakeFacts).reduce((sum, target) => sum + (target.facts.things ?? 0), 0);
    emit(doubled, {}, count * 2);
  },
};

/** An App with two targets: "one" returns things, hangs or fails; "two" returns nothing. */
export function appOf(options: Options = {}): App {
  const { things = 1, hangs, failsWith, demo, scrapeTimeoutMs = 10_000, log = pino({ level: 'silent' }) } = options;
  const name = (index: number) => (things === 1 ? 'a' : `thing-with-a-long-name-${index}`);
  const fake = defineSource<z.ZodObject, string, FakeFacts>({
    name: 'fake',
    profile: fakeProfile,
    configSchema: z.strictObject({}),
    open: () => {
      const targets = [
        { name: 'one', client: 'one' },
        { name: 'two', client: 'two' },
      ];
      const probed = { name: '192.0.2.1', client: 'probed' };
      return {
        targets: () => targets,
        probe: (address, module) => {
          if (module !== 'default') throw new SourceError('not_found', `there is no module ${module}`);
          if (address !== probed.name) throw new SourceError('forbidden', `${address} may not be probed`);
          return probed;
        },
        discover: () => [{ address: probed.name, module: 'default', member: 'abydos' }],
        close: async () => undefined,
      };
    },
    collectors: [
      {
        name: 'things',
        help: 'Things.',
        metrics: [value],
        async collect({ client, emit }) {
          if (client === 'two') return undefined;
          if (hangs) await new Promise(() => undefined);
          if (failsWith) throw new SourceError('protocol', failsWith);
          for (let index = 0; index < things; index++) emit(value, { thing: name(index) }, 1);
          return { things };
        },
      },
    ],
  });
  const settings = {
    min_age: options.minAgeMs ?? 0,
    timeout: 9000,
    stale_after: 60_000,
    collectors: {},
    password: new Secret(() => 'hunter2'),
  };
  return new App({
    config: {
      listen: '127.0.0.1:0',
      scrape_timeout: scrapeTimeoutMs,
      read_interval: false,
      only_used_metrics: false,
      hosts: [...(options.hosts ?? ['rackwatch.example.net'])],
      login: options.login,
      reload_by_http: false,
      accept_by_http: false,
      links: {},
      notify: [],
      log: { level: 'silent' as 'fatal' },
      sources: { fake: settings },
      not_monitored: [],
      members: {},
      limits: {},
      expectations: { state_file: temporaryFile('state.json'), expected: [], accepted: [] },
      insights: {},
    },
    sources: [fake],
    insights: [doubling],
    log,
    ...(demo ? { demo } : {}),
  });
}
