import { basename, dirname, join } from 'node:path';
import { faults } from '../../checks/index.ts';
import type { RuleFile } from '../../rules/rule.ts';
import type { Change } from './check-alertmanager.ts';
import { renamedAlerts, renamedRecordings } from './old-names.ts';

export interface LoadedGroup {
  readonly file: string;
  readonly rules: readonly {
    readonly name: string;
    readonly query: string;
    readonly state?: string;
    readonly labels?: Readonly<Record<string, string>>;
  }[];
}

export interface ScrapeTarget {
  readonly scrapeUrl: string;
  readonly health: string;
  readonly lastError: string;
  readonly labels: Readonly<Record<string, string>>;
}

export interface RunningPrometheus {
  readonly groups: readonly LoadedGroup[];
  readonly targets: readonly ScrapeTarget[];
  /** The glob patterns under `rule_files` in prometheus.yml. */
  readonly patterns: readonly string[];
}

export function checkPrometheus(running: RunningPrometheus, shipped: readonly RuleFile[]): readonly Change[] {
  const { groups, targets } = running;
  const pathsByRule = findLoadedRules(groups, shipped);
  const files = shipped.map((file) => locate(file, pathsByRule));
  const loadedPaths = files.flatMap(({ path }) => path ?? []);
  const ourPaths = new Set(loadedPaths);
  const isFromRulesCommand = loadedPaths.length > 1 && (ourPaths.size === 1 || loadedPaths.every(isOperatorFile));
  return [
    ...(isFromRulesCommand ? checkGeneratedRules(files) : checkCopiedFiles(files, running)),
    ...groups.filter(({ file }) => !ourPaths.has(file)).flatMap(checkUserRules),
    ...targets.filter(isRackwatch).flatMap(checkTarget),
    ...checkRelease(groups),
  ];
}

function checkRelease(groups: readonly LoadedGroup[]): readonly Change[] {
  const { state } = groups.flatMap(({ rules }) => rules).find(({ name }) => name === 'RackwatchTooOld') ?? {};
  if (state !== 'pending' && state !== 'firing') return [];
  return [
    {
      location: 'the running rackwatch',
      reason: 'older than the rules, so most faults raise no alert; upgrade and restart it',
      suggestedLines: [],
    },
  ];
}

const rulesOf = ({ groups }: RuleFile) =>
  groups.flatMap(({ rules }) =>
    rules.map(({ rule: { alert, labels, record = '' } }) => ({
      rule: alert ?? record,
      component: labels?.['component'],
    })),
  );

/** Maps loaded rackwatch rules to their files. A user rule with the same name differs in the label `component`. */
function findLoadedRules(groups: readonly LoadedGroup[], shipped: readonly RuleFile[]): ReadonlyMap<string, string> {
  const components = new Map(shipped.flatMap(rulesOf).map(({ component, rule }) => [rule, component]));
  const isOurs = ({ labels, name }: LoadedGroup['rules'][number]) =>
    labels === undefined || labels['component'] === components.get(newNames[name] ?? name);
  return new Map(groups.flatMap(({ file, rules }) => rules.filter(isOurs).map(({ name }) => [name, file])));
}

/** A rule file that this release ships, compared with the rules that Prometheus has loaded. */
interface LocatedFile {
  readonly name: string;
  /** Path from which Prometheus has loaded these rules, possibly in an older version. */
  readonly path: string | undefined;
  readonly missing: readonly string[];
  /** The missing rules, except those that `rackwatch rules --config` may have omitted because they are not needed. */
  readonly missingRequired: readonly string[];
}

const newNames: Readonly<Record<string, string>> = { ...renamedAlerts, ...renamedRecordings };
const renames = Object.entries(newNames);
const oldNames = new Map(Object.entries(renamedAlerts).map(([oldName, newName]) => [newName, oldName]));

const alertsWithSources = new Set<string>(faults.flatMap(({ alert, name }) => (alert.sources ? [name] : [])));

function locate(shipped: RuleFile, pathsByRule: ReadonlyMap<string, string>): LocatedFile {
  const name = `${shipped.name}.yml`;
  const rules = rulesOf(shipped);
  const pathOf = (rule: string) => pathsByRule.get(rule) ?? pathsByRule.get(oldNames.get(rule) ?? '');
  const paths = rules.flatMap(({ rule }) => pathOf(rule) ?? []);
  // Some rules have moved from one file to another.
  const path = paths.find((file) => basename(file) === name) ?? paths[0];
  const missing = rules.filter(({ rule }) => !pathsByRule.has(rule));
  const usedComponents = new Set(rules.filter(({ rule }) => pathOf(rule)).map(({ component }) => component));
  // `rackwatch rules --config` omits unused components. It may also omit single alerts that name their sources,
  // with their recording rules.
  const required = missing.filter(
    ({ component, rule }) =>
      usedComponents.has(component) && (component ? !alertsWithSources.has(rule) : rule.includes(':rackwatch_alert:')),
  );
  return { name, path, missing: missing.map(({ rule }) => rule), missingRequired: required.map(({ rule }) => rule) };
}

/** The Prometheus operator writes each PrometheusRule to `NAMESPACE-NAME-UID.yaml`. */
const isOperatorFile = (path: string): boolean => /-[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\.yaml$/.test(path);

/** Checks rules that `rackwatch rules` generated: a single file with all rules, or the Prometheus operator's files. */
const checkGeneratedRules = (files: readonly LocatedFile[]): readonly Change[] =>
  [...Map.groupBy(files, ({ path = '' }) => path)].flatMap(([location, filesAtPath]) => {
    const missing = filesAtPath.flatMap((file) => file.missingRequired);
    if (missing.length === 0) return [];
    const reason = `older than this release; missing: ${formatNames(missing)}`;
    return [{ location, reason, suggestedLines: ['the output of `rackwatch rules` with your options'] }];
  });

const checkCopiedFiles = (files: readonly LocatedFile[], { patterns }: RunningPrometheus): readonly Change[] => {
  const folder = dirname(files.find(({ path }) => path !== undefined)?.path ?? 'rules/any.yml');
  return files
    .filter(({ missing }) => missing.length > 0)
    .map(({ missing, name, path }) => {
      const lines = [`the file alerts/rules/${name} of this release, or that of \`rackwatch configure\``];
      if (path !== undefined)
        return {
          location: path,
          reason: `older than this release; missing: ${formatNames(missing)}`,
          suggestedLines: lines,
        };
      const newPath = join(folder, name);
      const reason = `${name} is not loaded: ${formatNames(missing)}`;
      return patterns.some((pattern) => matchesGlob(pattern, newPath))
        ? { location: newPath, reason, suggestedLines: lines }
        : { location: 'prometheus.yml: rule_files', reason, suggestedLines: [`- ${newPath}`] };
    });
};

const formatNames = (names: readonly string[]): string =>
  names.length > 5 ? `${names.slice(0, 4).join(', ')} and ${names.length - 4} more` : names.join(', ');

/** Prometheus allows `*` and `?` in the last part of a path. */
function matchesGlob(pattern: string, path: string): boolean {
  const name = basename(pattern).replaceAll(/[.+^${}()|[\]\\]/g, '\\$&');
  const expression = new RegExp(`^${name.replaceAll('*', '.*').replaceAll('?', '.')}$`);
  return dirname(pattern) === dirname(path) && expression.test(basename(path));
}

/** Finds old names of rackwatch's alerts and recording rules in the user's own rules. */
const checkUserRules = ({ file, rules }: LoadedGroup): readonly Change[] =>
  rules.flatMap(({ name, query }) =>
    renames
      .filter(([oldName]) => new RegExp(`(?<![\\w:])${oldName}(?![\\w:])`).test(query))
      .map(([oldName, newName]) => ({
        location: `${file}: ${name}`,
        reason: `${oldName} was renamed`,
        suggestedLines: [newName],
      })),
  );

/** Users may have renamed the job, and the job need not have the label `exporter`. */
const isRackwatch = ({ labels, scrapeUrl }: ScrapeTarget): boolean =>
  labels['exporter'] === 'rackwatch' || labels['job'] === 'rackwatch' || /:9947\//.test(scrapeUrl);

function checkTarget({ health, lastError, scrapeUrl }: ScrapeTarget): readonly Change[] {
  if (health !== 'down') return [];
  const host = URL.canParse(scrapeUrl) ? new URL(scrapeUrl).hostname : scrapeUrl;
  // 403: the host is not in the configured list of allowed host names.
  const lines = lastError.includes('403') ? [`- ${host}   # under hosts: in rackwatch.yaml`] : [];
  return [{ location: `target ${scrapeUrl}`, reason: `cannot be scraped: ${lastError}`, suggestedLines: lines }];
}
