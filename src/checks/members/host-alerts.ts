import { fromFindings } from '../recordings.ts';
import { cluster, promql, type Template, type Text } from '../template.ts';

/**
 * Lets an alert on node_exporter also fire for its findings, because Prometheus may not reach an exporter that rackwatch
 * reads. Such a series has the label `check`, and no measured value.
 * @param label names the thing. The finding has its value in the name `VALUE of MEMBER`
 */
export const orFromFindings = (expr: Text, label: string): Template => promql`
  ${expr}
  or on (${cluster}, member, ${label}) label_replace(${fromFindings}, "${label}", "$1", "name", "(.*) of .*")
`;
