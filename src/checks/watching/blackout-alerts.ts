import type { SelectFindings } from '../framework/definition.ts';
import { cluster, template } from '../framework/template.ts';

/** A summary that names the silent servers. The alert's labels lack their names, so it queries the diagnosis. */
export const namingServers = (otherwise: string) =>
  template`{{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ClusterSilent', ${cluster}=%q, cause!=''})" $labels.${cluster} | query }}{{ .Labels.cause }}{{ else }}${otherwise}{{ end }}`;

/** Accepting a silent API doesn't also accept the services that have failed with it. */
export const lostServices: SelectFindings = (findings) =>
  findings.filter(({ cause, state }) => state === 'broken' && cause?.check === 'ClusterSilent');
