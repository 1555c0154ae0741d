import { serviceLabels } from '../../config/services.ts';
import { gauge, type Metric } from '../../engine/metric.ts';
import type { HaproxyRow } from '../../protocols/control/haproxy-status.ts';

/** A metric of HAProxy's exporter, and the corresponding column of `show stat`. */
interface ColumnFamily {
  readonly metric: Metric<string>;
  readonly kind: HaproxyRow['kind'];
  readonly column: string;
  /** Factor from the unit of the column to that of the metric. */
  readonly factor: number;
}

export const processGauge = (name: string, help: string) => gauge(name, { help, labels: serviceLabels });

/** Maps keys of `show info` to metrics, which are named as in HAProxy's exporter. */
export const processFamilies = [
  { key: 'CurrConns', metric: processGauge('haproxy_process_current_connections', 'Open connections.') },
  {
    key: 'Maxconn',
    metric: processGauge(
      'haproxy_process_max_connections',
      'Global `maxconn`: further connections wait in the queue of the kernel.',
    ),
  },
];

const MS_TO_SECONDS = 0.001;

const familyFactory =
  (kind: 'frontend' | 'backend') =>
  (name: string, column: string, help: string, factor = 1): ColumnFamily => {
    const type = name.endsWith('_total') ? 'counter' : 'gauge';
    const metric = { name: `haproxy_${kind}_${name}`, type, help, labels: [...serviceLabels, 'proxy'] } as const;
    return { metric, kind, column, factor };
  };
const frontend = familyFactory('frontend');
const backend = familyFactory('backend');

export const columnFamilies: readonly ColumnFamily[] = [
  frontend('current_sessions', 'scur', 'Current sessions of the frontend.'),
  frontend('limit_sessions', 'slim', 'Maximum number of sessions.'),
  frontend('sessions_total', 'stot', 'Sessions that the frontend has handled.'),
  frontend('bytes_in_total', 'bin', 'Bytes from clients.'),
  frontend('bytes_out_total', 'bout', 'Bytes to clients.'),
  frontend('http_requests_total', 'req_tot', 'HTTP requests.'),
  frontend('request_errors_total', 'ereq', 'Invalid or aborted requests.'),
  backend('current_sessions', 'scur', 'Current sessions of the backend.'),
  backend('current_queue', 'qcur', 'Queued requests.'),
  backend('sessions_total', 'stot', 'Sessions that the backend has handled.'),
  backend('bytes_in_total', 'bin', 'Bytes to servers.'),
  backend('bytes_out_total', 'bout', 'Bytes from servers.'),
  backend('active_servers', 'act', 'Servers that receive requests.'),
  backend('backup_servers', 'bck', 'Backup servers that are available.'),
  backend('connection_errors_total', 'econ', 'Failed connections to servers.'),
  backend('response_errors_total', 'eresp', 'Invalid or aborted responses of servers.'),
  backend('queue_time_average_seconds', 'qtime', 'Mean queue time of the last 1,024 requests.', MS_TO_SECONDS),
  backend('response_time_average_seconds', 'rtime', 'Mean response time of the last 1,024 requests.', MS_TO_SECONDS),
];

export const responseCodes = ['1xx', '2xx', '3xx', '4xx', '5xx', 'other'] as const;
