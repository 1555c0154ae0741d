import { parseArgs } from 'node:util';

export const usage = `Renders the dashboards as PNG files, with Grafana's npm packages.

Usage: npm run dashboards:preview -- [options]
  --only NAME         render only this dashboard (overview, storage, …); can be repeated
  --expand            also render the panels of collapsed rows
  --url QUERY         parameters of a link: var-member=langara, viewPanel=59633, from=now-5m
  --minutes N         minutes of history to collect and show (default: 20)
  --last N            show only the last N of these minutes
  --data FOLDER       keep the history in this folder; if it has one already, show that, or its first minutes
  --scenario NAME     scenario to start after two thirds of the time: rolling-reboot, member-dies, …
  --speed FACTOR      speed of the scenario (default: 1)
  --server NAME       simulate lxd (default), or incus on IncusOS
  --source NAME       monitor only this source of the simulated rack; can be repeated
  --prometheus URL    show data of this Prometheus, without a simulated rack
  --out FOLDER        folder of the PNG files (default: tools/preview/out)
`;

export interface Options {
  readonly only: readonly string[];
  readonly expand: boolean;
  readonly url: string;
  readonly minutes: number | undefined;
  readonly last: number | undefined;
  readonly data: string | undefined;
  readonly scenario: string | undefined;
  readonly speed: number;
  readonly server: 'lxd' | 'incus';
  readonly sources: readonly string[];
  readonly prometheus: string | undefined;
  readonly out: string | undefined;
}

/** Parses the command line; undefined for the help text. @throws for invalid options */
export function readOptions(args: readonly string[]): Options | undefined {
  const { values } = parseArgs({
    args: [...args],
    options: {
      only: { type: 'string', multiple: true, default: [] },
      expand: { type: 'boolean', default: false },
      url: { type: 'string', default: '' },
      minutes: { type: 'string' },
      last: { type: 'string' },
      data: { type: 'string' },
      scenario: { type: 'string' },
      speed: { type: 'string', default: '1' },
      server: { type: 'string', default: 'lxd' },
      source: { type: 'string', multiple: true, default: [] },
      prometheus: { type: 'string' },
      out: { type: 'string' },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  const { data, expand, help, last, minutes, only, out, prometheus, scenario, server, source, speed, url } = values;
  if (help) return undefined;
  if (prometheus !== undefined && (scenario ?? data) !== undefined)
    throw new Error('--scenario and --data require the simulated rack, which --prometheus does not start');
  if (server !== 'lxd' && server !== 'incus') throw new Error(`--server must be lxd or incus: ${server}`);
  return {
    ...{ data, expand, only, out, scenario, server, url },
    minutes: minutes === undefined ? undefined : readNumber('--minutes', minutes, 1, 24 * 60),
    last: last === undefined ? undefined : readNumber('--last', last, 1, 24 * 60),
    speed: readNumber('--speed', speed, 0.1, 1000),
    sources: source,
    prometheus: prometheus?.replace(/\/$/, ''),
  };
}

function readNumber(name: string, text: string, low: number, high: number): number {
  const value = Number(text);
  if (text.trim() !== '' && value >= low && value <= high) return value;
  throw new Error(`${name} must be a number from ${low} to ${high}: ${text}`);
}
