import { ownLabel } from '../../rules/faults.ts';
import { type AlertmanagerConfig, renderAlertmanager } from './alertmanager.ts';
import type { Receiver } from './receivers.ts';
import { escapePattern, type Route } from './routes.ts';
import { toYamlFile } from './shipped.ts';
import type { Site } from './site.ts';
import type { GeneratedFile } from './written-files.ts';

export const ADDITIONS_FILE = 'alertmanager-additions.yml';

/** Our templates and secrets have a folder of their own, so that they replace none of the operator's. */
export const ADDITIONS_FOLDER = '/etc/alertmanager/rackwatch';

/** The label `cluster` of `rackwatch rehearse`. */
export const REHEARSAL_CLUSTER = 'rehearsal';

const ownMatcher = `ruleset="${ownLabel.ruleset}"`;
const prefix = (name: string) => (name.startsWith('rackwatch-') ? name : `rackwatch-${name}`);
const rename = <Entry extends { readonly name: string }>(entry: Entry) => ({ ...entry, name: prefix(entry.name) });

const renameRoute = (route: Route): Route => ({
  ...route,
  ...(route.receiver && { receiver: prefix(route.receiver) }),
  ...(route.mute_time_intervals && { mute_time_intervals: route.mute_time_intervals.map(prefix) }),
  ...(route.active_time_intervals && { active_time_intervals: route.active_time_intervals.map(prefix) }),
  ...(route.routes && { routes: route.routes.map(renameRoute) }),
});

const restrictInhibition = (rule: AlertmanagerConfig['inhibit_rules'][number]) => ({
  ...rule,
  source_matchers: [ownMatcher, ...rule.source_matchers],
  target_matchers: [ownMatcher, ...rule.target_matchers],
});

/** The entries for an Alertmanager that also serves others. They only match rackwatch's alerts about this cluster. */
export function renderAdditions(receivers: readonly Receiver[], site: Site): GeneratedFile {
  const { config, hasInlineSecrets } = renderAlertmanager(receivers, site, { folder: ADDITIONS_FOLDER });
  const clusters = `${escapePattern(site.cluster)}|${REHEARSAL_CLUSTER}`;
  const matchers = [ownMatcher, `cluster=~${JSON.stringify(clusters)}`];
  // Without receivers of ours, the operator's own routes get all alerts that are meant for people.
  const routes =
    receivers.length > 0
      ? [{ matchers, ...renameRoute(config.route) }]
      : [{ matchers: [...matchers, 'severity="none"'], ...renameRoute(config.route) }];
  const additions = {
    templates: config.templates.map((pattern) => `${ADDITIONS_FOLDER}/${pattern}`),
    route: { routes },
    time_intervals: config.time_intervals?.map(rename),
    inhibit_rules: config.inhibit_rules.map(restrictInhibition),
    receivers: config.receivers.map(rename),
  };
  const lines = [
    '# Add these entries to the lists of your own alertmanager.yml, the routes before your own.',
    '# They need the rules that `rackwatch configure --for existing` writes.',
    toYamlFile(additions),
  ];
  return { path: ADDITIONS_FILE, text: lines.join('\n'), isSecret: hasInlineSecrets };
}
