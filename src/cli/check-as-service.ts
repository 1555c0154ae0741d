import { join } from 'node:path';
import { describeError } from '../engine/errors.ts';
import { readSystemFile } from '../protocols/text-file.ts';
import { checkConfigFiles } from './check-files.ts';
import { type Host, hasServiceUnit, isServiceConfig, systemHost } from './host.ts';
import { listOverrides } from './units.ts';

const SERVICE_USER = 'rackwatch';

/** Root checks the files of the service with its variables and rights. Any other check has those of the caller. */
export function checkAsService(file: string, host: Host = systemHost) {
  if (!host.isRoot || !isServiceConfig(file, host) || !hasServiceUnit(host)) return checkConfigFiles(file);
  return checkServiceConfig(host.serviceConfig, host);
}

function checkServiceConfig(file: string, host: Host) {
  const read = (path: string) => readSystemFile(join(host.root, path));
  const variables = parseVariables(read('etc/default/rackwatch'));
  for (const [name, value] of variables) process.env[name] ??= value;
  const listen = findListenOption(variables.get('ARGS') ?? '');
  const { config, problems, warnings } = checkConfigFiles(file, listen);
  const result = { config, problems: [...problems], warnings: [...warnings] };
  if (!new RegExp(`^${SERVICE_USER}:`, 'm').test(read('etc/passwd')) || hasChangedUnit(host)) return result;
  for (const line of host.asUser(SERVICE_USER, () => listProblems(file, listen))) {
    if (problems.includes(line)) continue;
    const remedy = `give it the group ${SERVICE_USER} and the mode 0640`;
    // Only Alertmanager needs the secrets of the receivers and the proxy, and it gets copies.
    if (/: (notify|proxy)\b/.test(line))
      result.warnings.push(`${line}, so the service does not notice a change: ${remedy}`);
    else result.problems.push(`${line}: ${remedy}`);
  }
  return result;
}

/** The unit passes `ARGS` to `serve`. */
const findListenOption = (args: string): string | undefined =>
  [...args.matchAll(/--listen[=\s]+["']?([^\s"']+)/g)].at(-1)?.[1];

/** As `EnvironmentFile` in systemd.exec(5). Unlike in a shell or a .env file, `#` only starts a comment at the start of a line. */
export function parseVariables(text: string): ReadonlyMap<string, string> {
  const assignment = /^[ \t]*(\w+)[ \t]*=[ \t]*(?:'([^']*)'|"((?:\\.|[^"\\])*)"|((?:\\.|[^\r\n\\])*))/gms;
  const variables = new Map<string, string>();
  for (const [, name = '', single, double, plain = ''] of text.matchAll(assignment))
    variables.set(
      name,
      single ?? double?.replaceAll(/\\\n|\\(["\\`$])/g, '$1') ?? plain.trimEnd().replaceAll(/\\\n|\\(.)/g, '$1'),
    );
  return variables;
}

const settingsOfAccess =
  /^\s*((User|Group)=(?!rackwatch$)|SupplementaryGroups=|\w+Credential\w*=|Environment=|EnvironmentFile=(?!-\/etc\/default\/rackwatch$))/m;

/** Whether the operator gives the service other rights, files or variables than the shipped unit. */
export const hasChangedUnit = (host: Host): boolean =>
  listOverrides(host, 'rackwatch').some((file) => settingsOfAccess.test(readSystemFile(file)));

function listProblems(file: string, listen: string | undefined): readonly string[] {
  try {
    return checkConfigFiles(file, listen).problems;
  } catch (error) {
    return [describeError(error)];
  }
}
