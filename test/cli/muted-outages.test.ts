import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { listMutingRules } from '../../src/cli/doctor/muted-outages.ts';
import { inhibitRules } from '../alerts/shipped.ts';

const labels = { shared: { cluster: 'rack1', team: 'infra' }, distinct: ['outage', 'service', 'instance'] };

const CRITICAL_OVER_WARNING = 'source_matchers: [severity = critical], target_matchers: [severity =~ warning|info]';

test.each([
  [`${CRITICAL_OVER_WARNING}, equal: [namespace, alertname]`, 'a warning outage'],
  [`${CRITICAL_OVER_WARNING}, equal: [alertname]`, 'a warning outage'],
  [`${CRITICAL_OVER_WARNING}, equal: [cluster, member]`, 'a warning outage'],
  [CRITICAL_OVER_WARNING, 'a warning outage'],
  ['source_match: { severity: critical }, target_match_re: { severity: warn.* }, equal: [job]', 'a warning outage'],
  ['source_matchers: [alertname="SiteDown"], target_matchers: [team="infra"]', 'any outage'],
  ['source_matchers: [alertname="SiteDown"], target_matchers: [severity="critical"]', 'a critical outage'],
  [`${CRITICAL_OVER_WARNING}, equal: [alertname, cluster, service]`, undefined],
  [`${CRITICAL_OVER_WARNING}, equal: [alertname, dev, instance]`, undefined],
  [`${CRITICAL_OVER_WARNING}, equal: [alertname, severity]`, undefined],
  ['source_matchers: [severity="warning"], target_matchers: [severity="info"], equal: [alertname]', undefined],
  ['source_matchers: [severity="critical"], target_matchers: [alertname!="Outage"]', undefined],
  ['source_matchers: [alertname="SiteDown"], target_matchers: [team="web"]', undefined],
  ['source_matchers: [alertname="SiteDown"], equal: [alertname]', undefined],
  ['source_matchers: [alertname="SiteDown", cluster="rack2"], equal: [cluster]', undefined],
  ['source_matchers: [alertname="Outage"], target_matchers: [severity=~"warning|critical"]', undefined],
])('the inhibition rule { %s } mutes %s', (rule, muted) => {
  const problems = listMutingRules([parse(`{ ${rule} }`)], labels).map(({ problem }) => problem);
  expect(problems.map((problem) => /mute (.* outage) \(/.exec(problem)?.[1])).toEqual(muted ? [muted] : []);
});

test('doctor names the rule by its position and its matchers, and none of ours', () => {
  const own = parse(`{ ${CRITICAL_OVER_WARNING}, equal: [namespace, alertname] }`);
  expect(listMutingRules([...inhibitRules, own], labels)).toEqual([
    {
      problem: `Alertmanager's inhibit_rules[${inhibitRules.length}] lets an unrelated alert mute a warning outage (source severity="critical"; target severity=~"warning|info"; equal [namespace, alertname])`,
      remedy: `Add alertname!="Outage" to that rule's target_matchers, and reload Alertmanager`,
    },
  ]);
});
