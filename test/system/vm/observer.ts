import type { EventsResponse } from '../../../src/http/responses/events.ts';
import { until } from '../../support/labs/lab.ts';
import { startPrometheus } from '../../support/labs/prometheus.ts';
import { startRackwatch } from '../../support/labs/rackwatch.ts';
import type { VmLab } from '../../support/labs/vm.ts';
import { textOf } from '../../ui/render.ts';

export const slowWaiting = { timeoutMs: 480_000, everyMs: 5000 } as const;

/** Repeats the assertions until they hold. The last failed one is the cause of a timeout. */
export const waitFor = (assert: () => Promise<unknown>): Promise<boolean> =>
  until(() => assert().then(() => true), { what: 'the expected state', ...slowWaiting });

export const INSTANCE_PAGE = '/instances/default/vm1';

/** About the window of the pages. */
export const RATE_WINDOW_SECONDS = 60;

const prometheusConfig = (url: string) => ({
  global: { scrape_interval: '15s', scrape_timeout: '15s' },
  scrape_configs: [
    {
      job_name: 'rackwatch',
      static_configs: [{ targets: [new URL(url).host] }],
    },
  ],
});

export type Observer = Awaited<ReturnType<typeof startObserver>>;

/** Tests by name. */
export type Cases = Readonly<Record<string, (lab: VmLab, observer: Observer) => Promise<void>>>;

/** Starts `serve`, and a Prometheus as its only scraper. */
export async function startObserver({ daemon, namespace, source }: VmLab) {
  const rackwatch = await startRackwatch({ sources: { [daemon]: source } }, namespace);
  const prometheus = await startPrometheus(prometheusConfig(rackwatch.url));
  const get = async (path: string) => {
    const response = await fetch(rackwatch.url + path);
    if (!response.ok) throw new Error(`${path}: ${response.status}`);
    return response.text();
  };
  return {
    html: get,
    text: async (path: string) => textOf(await get(path)),
    verdict: rackwatch.verdict,
    /** Includes the findings that wait for their confirmation. */
    findings: async () =>
      (await rackwatch.verdict()).parts.flatMap((part) => part.findings).filter(({ name }) => name === 'default/vm1'),
    events: async () => (JSON.parse(await get('/api/events')) as EventsResponse).events,
    query: async (promql: string) => (await prometheus.query(promql)).map(({ value }) => Number(value[1])),
    /** The labels of the pending and firing alerts of the machine. */
    alerts: async () => (await prometheus.alerts({ name: 'vm1' })).map(({ labels }) => labels),
    stop: () => Promise.all([prometheus.stop(), rackwatch.stop()]),
  };
}

/** The current value of the graph whose title starts with this word, as the page prints it. Undefined if it has none. */
export function currentValue(html: string, title: string): string | undefined {
  const card = html.split('<section').find((section) => section.includes(`<h2>${title}`)) ?? '';
  const text = textOf(/<b data-values[^>]*>(.*?)<\/b>/s.exec(card)?.[1] ?? '');
  return /\d/.test(text) ? text : undefined;
}

export const MIB = 2 ** 20;

/** NaN for any other unit than MiB. */
export const parseBytes = (text = ''): number => MIB * Number(/^([\d.]+) MiB$/.exec(text)?.[1]);
