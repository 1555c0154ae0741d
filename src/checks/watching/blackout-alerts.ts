import type { SelectFindings } from '../framework/definition.ts';
import { cluster, template } from '../framework/template.ts';

/** Only rackwatch's diagnosis has the names of the servers. */
export const namingServers = (otherwise: string) =>
  template`{{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ClusterSilent', ${cluster}=%q, cause!=''})" $labels.${cluster} | query }}{{ .Labels.cause }}{{ else }}${otherwise}{{ end }}`;

/** To accept a silent API does not accept the loss of the services. */
export const lostServices: SelectFindings = (findings) =>
  findings.filter(({ cause, state }) => state === 'broken' && cause?.check === 'ClusterSilent');
