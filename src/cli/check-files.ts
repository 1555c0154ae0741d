import { existsSync } from 'node:fs';
import { checkConfig } from '../config/load.ts';
import { checkWebConfig } from '../http/web-config.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { listOpenPortProblems } from './open-port.ts';

const isAboutWebConfig = (line: string): boolean => line.includes(': web_config_file: ');

/** Checks the configuration, its `web_config_file` and its login. @param listen the value of `serve --listen` */
export function checkConfigFiles(file: string, listen?: string) {
  const { config, problems, warnings } = checkConfig(file, sources, insights);
  const { web_config_file: webConfig } = config;
  if (webConfig && problems.some(isAboutWebConfig)) {
    const remedy = existsSync(webConfig) ? '' : '; "rackwatch configure" creates it with a login';
    return { config, problems: problems.map((line) => (isAboutWebConfig(line) ? line + remedy : line)), warnings };
  }
  const web = webConfig ? checkWebConfig(webConfig) : { problems: [], warnings: [] };
  const webProblems = web.problems.length > 0 ? web.problems : listOpenPortProblems(file, config, listen);
  return { config, problems: [...problems, ...webProblems], warnings: [...warnings, ...web.warnings] };
}
