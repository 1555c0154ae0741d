import type { FaultDefinition } from '../../src/checks/definition.ts';
import { faultsWithoutPromql } from '../../src/checks/index.ts';
import { groupBy } from '../../src/engine/list-at.ts';

/** Tests for promtool of the alerts that only repeat the findings of their check. */
export const generateFindingTests = (): readonly (readonly [file: string, text: string])[] =>
  [...groupBy(faultsWithoutPromql, ({ alert }) => alert.file)].map(([file, definitions]) => [
    `alerts/tests/checks-${file}.yml`,
    testsOf(file, definitions),
  ]);

/** An alert must resolve within this many minutes after its fault ends. */
const RESOLVE_MINUTES = 10;

const testsOf = (file: string, definitions: readonly FaultDefinition[]): string =>
  `# Generated from src/checks by \`npm run rules\`.
rule_files:
  - ../rules/${file}.yml
evaluation_interval: 1m
tests:
${definitions.map(testOf).join('\n')}`;

/** Expects that the alert fires, resolves, and fires again while the member is in maintenance. */
function testOf({ alert, check, name }: FaultDefinition): string {
  const waitMinutes = Number.parseInt(alert.for?.[0] ?? '0', 10);
  const faultEnd = 10 + waitMinutes + 2;
  const secondFault = faultEnd + RESOLVE_MINUTES + 5;
  const finding = `check="${name}", member="abydos", thing="t.1", name="THING"`;
  const muting = Object.entries(alert.labels ?? {})
    .map(([label, value]) => `, ${label}="${label === 'absent' ? 'abydos' : value}"`)
    .join('');
  const labels = `${finding}, severity="${alert.severity}", component="${alert.component}"${muting}`;
  const firing = `[{ value: 1, labels: '{${labels}}' }]`;
  return `  - name: ${name}
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="${name}",part="${check?.part}",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x${waitMinutes + 1} _x${RESOLVE_MINUTES + 5} 1x${waitMinutes + 5}'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x${secondFault - 1} 1x${waitMinutes + 5}'
    promql_expr_test:
      - expr: &${name} sum without (alertname, alertstate) (ALERTS{alertname="${name}", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *${name}
        eval_time: ${10 + waitMinutes + 1}m # fires
        exp_samples: ${firing}
      - expr: *${name}
        eval_time: ${faultEnd + RESOLVE_MINUTES + 2}m # recovers
        exp_samples: []
      - expr: *${name}
        eval_time: ${secondFault + waitMinutes + 2}m # in maintenance
        exp_samples: ${firing}
`;
}
