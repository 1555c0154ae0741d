import * as z from 'zod';
import { checkAccess, identityKeys, loadHttpOptions, passwordKeys, serverTrustKeys } from '../../config/http-access.ts';
import {
  duplicateNameMessage,
  haveUniqueNames,
  type Service,
  serviceKeys,
  serviceLabels,
  serviceOf,
} from '../../config/services.ts';
import { webUrl } from '../../config/web-url.ts';
import { SourceError } from '../../engine/errors.ts';
import type { Metric, MetricType } from '../../engine/metric.ts';
import { type Collector, defineSource } from '../../engine/source.ts';
import { HttpClient } from '../../protocols/http/client.ts';
import { requireOk } from '../../protocols/http/require-ok.ts';
import type { WebUrl } from '../../protocols/http/web-url.ts';

const nginxConfig = z
  .strictObject({
    servers: z
      .array(
        z
          .strictObject({
            ...serviceKeys,
            url: webUrl('http://10.0.0.8/stub_status').describe('URL of `stub_status`: `http://10.0.0.8/stub_status`.'),
            ...passwordKeys,
            ...identityKeys,
            ...serverTrustKeys,
          })
          .superRefine(checkAccess),
      )
      .min(1)
      .refine(haveUniqueNames, duplicateNameMessage)
      .describe('Web servers to monitor.'),
  })
  .describe('nginx: connections and requests of web servers.');

interface NginxClient {
  readonly service: Service;
  readonly url: WebUrl;
  readonly http: HttpClient;
}

const family = (name: string, type: MetricType, help: string): Metric<(typeof serviceLabels)[number]> => ({
  name: `nginx_${name}`,
  type,
  help,
  labels: serviceLabels,
});

/** The order is that of the numbers in the response. The names are the same as in nginx-prometheus-exporter. */
const families = [
  family('connections_active', 'gauge', 'Open connections, including idle ones.'),
  family('connections_accepted', 'counter', 'Accepted connections.'),
  family('connections_handled', 'counter', 'Accepted connections that were not dropped because of worker_connections.'),
  family('http_requests_total', 'counter', 'HTTP requests.'),
  family('connections_reading', 'gauge', 'Connections on which nginx reads the header of a request.'),
  family('connections_writing', 'gauge', 'Connections on which nginx writes a response.'),
  family('connections_waiting', 'gauge', 'Idle connections.'),
];

/** https://nginx.org/en/docs/http/ngx_http_stub_status_module.html */
const statusPattern =
  /^Active connections: (\d+)\s+server accepts handled requests.*\n\s*(\d+) (\d+) (\d+).*\nReading: (\d+) Writing: (\d+) Waiting: (\d+)/;

const connections: Collector<NginxClient, object> = {
  name: 'connections',
  help: 'Connections and requests of each server.',
  metrics: families,
  async collect({ client: { http, service, url }, emit, signal }) {
    const response = await http.request({ url, path: url.path, signal });
    requireOk(response);
    const [, ...values] = statusPattern.exec(response.body.toString('latin1')) ?? [];
    if (values.length === 0) throw new SourceError('protocol', 'the response is not in the format of stub_status');
    for (const [index, metric] of families.entries()) emit(metric, service, Number(values[index]));
    return undefined;
  },
};

export const nginx = defineSource<typeof nginxConfig, NginxClient, object>({
  name: 'nginx',
  profile: {
    title: 'nginx',
    healthyTexts: { services: 'All web servers answer.' },
    unreachableAlert: () => 'TargetSilent',
    dashboards: {},
  },
  configSchema: nginxConfig,
  defaults: { min_age: '15s' },
  open({ servers }) {
    const targets = servers.map((server) => {
      const { url } = server;
      const http = new HttpClient({
        ...loadHttpOptions(server),
        endpoint: url.origin,
        maxBodyBytes: 64 * 1024,
        connections: 1,
      });
      const service = serviceOf(server);
      const name = [service.project, service.name, service.member].filter(Boolean).join('/');
      return { name, client: { service, url, http } };
    });
    return {
      targets: () => targets,
      close: async () => void (await Promise.all(targets.map(({ client }) => client.http.close()))),
    };
  },
  collectors: [connections],
});
