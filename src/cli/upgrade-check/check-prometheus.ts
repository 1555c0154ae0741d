import { basename, dirname, join } from 'node:path';
import { groupBy } from '../../engine/list-at.ts';
import { sourcesOfAlerts } from '../alerts/alert-sources.ts';
import type { RuleFile } from '../alerts/shipped-rules.ts';
import type { Change } from './check-alertmanager.ts';
import { renamedAlerts, renamedRecordings } from './old-names.ts';

export interface LoadedGroup {
  readonly file: string;
  readonly rules: readonly {
    readonly name: string;
    readonly query: string;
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
  /** `rule_files` of its configuration. */
  readonly patterns: readonly string[];
}

export function checkPrometheus(running: RunningPrometheus, shipped: readonly RuleFile[]): readonly Change[] {
  const { groups, targets } = running;
  const loaded = findLoaded(groups, shipped);
  const files = shipped.map((file) => locate(file, loaded));
  const located = files.flatMap(({ path }) => path ?? []);
  const ourPaths = new Set(located);
  const isFromRulesCommand = located.length > 1 && (ourPaths.size === 1 || located.every(isOperatorFile));
  return [
    ...(isFromRulesCommand ? checkRulesOutput(files) : checkFiles(files, running)),
    ...groups.filter(({ file }) => !ourPaths.has(file)).flatMap(checkUserRules),
    ...targets.filter(isRackwatch).flatMap(checkTarget),
  ];
}

const rulesOf = ({ groups }: RuleFile) =>
  groups.flatMap(({ rules }) =>
    rules.map(({ alert, labels, record = '' }) => ({ rule: alert ?? record, component: labels?.['component'] })),
  );

/** Maps loaded rackwatch rules to their files. The label `component` distinguishes them from same-named user rules. */
function findLoaded(groups: readonly LoadedGroup[], shipped: readonly RuleFile[]): ReadonlyMap<string, string> {
  const components = new Map(shipped.flatMap(rulesOf).map(({ component, rule }) => [rule, component]));
  const isOurs = ({ labels, name }: LoadedGroup['rules'][number]) =>
    labels === undefined || labels['component'] === components.get(newNames[name] ?? name);
  return new Map(groups.flatMap(({ file, rules }) => rules.filter(isOurs).map(({ name }) => [name, file])));
}

interface LocatedFile {
  readonly name: string;
  /** Path from which Prometheus has loaded the rules of this shipped file, possibly in an older version. */
  readonly path: string | undefined;
  readonly missing: readonly string[];
  /** Like `missing`, without components that have no loaded rule: `rackwatch rules --config` omits unused ones. */
  readonly outdated: readonly string[];
}

const newNames: Readonly<Record<string, string>> = { ...renamedAlerts, ...renamedRecordings };
const renamed = Object.entries(newNames);
/** Covers only alerts, because this release still ships the recording rules under their old names, in another file. */
const oldNames = new Map(Object.entries(renamedAlerts).map(([oldName, newName]) => [newName, oldName]));

function locate(shipped: RuleFile, loaded: ReadonlyMap<string, string>): LocatedFile {
  const { file: name } = shipped;
  const rules = rulesOf(shipped);
  const pathOf = (rule: string) => loaded.get(rule) ?? loaded.get(oldNames.get(rule) ?? '');
  const paths = rules.flatMap(({ rule }) => pathOf(rule) ?? []);
  // Some rules have moved from one file to another.
  const path = paths.find((file) => basename(file) === name) ?? paths[0];
  const missing = rules.filter(({ rule }) => !loaded.has(rule));
  const components = new Set(rules.filter(({ rule }) => pathOf(rule)).map(({ component }) => component));
  // `rackwatch rules --config` may omit the alerts in `sourcesOfAlerts` and keep others of their component.
  const outdated = missing.filter(({ component, rule }) => components.has(component) && !sourcesOfAlerts[rule]);
  return { name, path, missing: missing.map(({ rule }) => rule), outdated: outdated.map(({ rule }) => rule) };
}

/** The Prometheus operator writes each PrometheusRule to `NAMESPACE-NAME-UID.yaml`. */
const isOperatorFile = (path: string): boolean => /-[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\.yaml$/.test(path);

/** For the output of `rackwatch rules`: a single file with all rules, or the files of the Prometheus operator. */
const checkRulesOutput = (files: readonly LocatedFile[]): readonly Change[] =>
  [...groupBy(files, ({ path = '' }) => path)].flatMap(([location, parts]) => {
    const outdated = parts.flatMap((part) => part.outdated);
    if (outdated.length === 0) return [];
    const reason = `older than this release; missing: ${enumerate(outdated)}`;
    return [{ location, reason, write: ['the output of `rackwatch rules` with your options'] }];
  });

const checkFiles = (files: readonly LocatedFile[], { patterns }: RunningPrometheus): readonly Change[] => {
  const folder = dirname(files.find(({ path }) => path !== undefined)?.path ?? 'rules/any.yml');
  return files
    .filter(({ missing }) => missing.length > 0)
    .map(({ missing, name, path }) => {
      const write = [`the file alerts/rules/${name} of this release`];
      if (path !== undefined)
        return { location: path, reason: `older than this release; missing: ${enumerate(missing)}`, write };
      const newPath = join(folder, name);
      const reason = `${name} is not loaded: ${enumerate(missing)}`;
      return patterns.some((pattern) => matchesFile(pattern, newPath))
        ? { location: newPath, reason, write }
        : { location: 'prometheus.yml: rule_files', reason, write: [`- ${newPath}`] };
    });
};

const enumerate = (names: readonly string[]): string =>
  names.length > 5 ? `${names.slice(0, 4).join(', ')} and ${names.length - 4} more` : names.join(', ');

/** Prometheus allows `*` and `?` in the last part of a path. */
function matchesFile(pattern: string, path: string): boolean {
  const name = basename(pattern).replaceAll(/[.+^${}()|[\]\\]/g, '\\$&');
  const expression = new RegExp(`^${name.replaceAll('*', '.*').replaceAll('?', '.')}$`);
  return dirname(pattern) === dirname(path) && expression.test(basename(path));
}

/** Finds old names of rackwatch's alerts and recording rules in the user's own rules. */
const checkUserRules = ({ file, rules }: LoadedGroup): readonly Change[] =>
  rules.flatMap(({ name, query }) =>
    renamed
      .filter(([oldName]) => new RegExp(`(?<![\\w:])${oldName}(?![\\w:])`).test(query))
      .map(([oldName, newName]) => ({
        location: `${file}: ${name}`,
        reason: `${oldName} was renamed`,
        write: [newName],
      })),
  );

/** Users may have renamed the job, and configurations of earlier releases do not set the label `exporter`. */
const isRackwatch = ({ labels, scrapeUrl }: ScrapeTarget): boolean =>
  labels['exporter'] === 'rackwatch' || labels['job'] === 'rackwatch' || /:9947\//.test(scrapeUrl);

function checkTarget({ health, lastError, scrapeUrl }: ScrapeTarget): readonly Change[] {
  if (health !== 'down') return [];
  const host = URL.canParse(scrapeUrl) ? new URL(scrapeUrl).hostname : scrapeUrl;
  // 403: the host is not in the configured list of allowed host names.
  const write = lastError.includes('403') ? [`- ${host}   # under hosts: in rackwatch.yaml`] : [];
  return [{ location: `target ${scrapeUrl}`, reason: `cannot be scraped: ${lastError}`, write }];
}
