import * as z from 'zod';
import { loadLinkOptions } from '../../config/monitoring-access.ts';
import { LOCAL_ALERTMANAGER } from '../../config/notify.ts';
import type { Config } from '../../config/schema.ts';
import { describeError } from '../../engine/errors.ts';
import { JsonApi, readAlerts } from '../../protocols/prometheus/api.ts';
import { describeSite } from '../configure/site.ts';
import type { Alert } from '../rehearse/alertmanager.ts';
import { REPORT_ALERT, reportLabels } from './alert.ts';
import { findRouteProblem, ROUTE_REMEDY } from './route.ts';

const TIMEOUT_MS = 20_000;

const statusSchema = z.object({ config: z.object({ original: z.string() }) });

export interface ReportApi {
  /** Whether Alertmanager has the report of this week, from any replica. It may be silenced. */
  has(week: string): Promise<boolean>;
  post(week: string, alert: Omit<Alert, 'labels'>): Promise<void>;
}

/** Runs `use` if the routes of Alertmanager are fit for the report. @throws otherwise, or if a request fails */
export async function withAlertmanager(config: Config, use?: (api: ReportApi) => Promise<void>): Promise<void> {
  const [{ links }, { cluster }, signal] = [config, describeSite(config), AbortSignal.timeout(TIMEOUT_MS)];
  const api = new JsonApi({
    url: links.alertmanager ?? LOCAL_ALERTMANAGER,
    ...loadLinkOptions(config, 'alertmanager'),
  });
  try {
    const status = await api.get('/api/v2/status', signal).catch((error) => {
      throw new Error(
        `${describeError(error)}; check that Alertmanager runs, and that links.alertmanager has its address`,
      );
    });
    const { data } = statusSchema.safeParse(status);
    if (!data) throw new Error('the response is not that of an Alertmanager: check links.alertmanager');
    const problem = findRouteProblem(data.config.original, cluster);
    if (problem) throw new Error(`${problem}: ${ROUTE_REMEDY}`);
    await use?.({
      async has(week) {
        const alerts = await readAlerts(api, `filter=alertname%3D${REPORT_ALERT}`, signal);
        return alerts.some(({ labels }) => labels['cluster'] === cluster && labels['week'] === week);
      },
      post: (week, alert) => api.post('/api/v2/alerts', [{ ...alert, labels: reportLabels(cluster, week) }], signal),
    });
  } finally {
    await api.close();
  }
}
