import { checkConfig } from '../config/load.ts';
import { checkWebConfig } from '../http/web-config.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';

/** Checks the configuration and its `web_config_file`. */
export function checkConfigFiles(file: string) {
  const checkedConfig = checkConfig(file, sources, insights);
  const { config, problems, warnings } = checkedConfig;
  // checkConfig has already reported a web_config_file that cannot be read.
  if (!config.web_config_file || problems.some((line) => line.includes(': web_config_file: '))) return checkedConfig;
  const web = checkWebConfig(config.web_config_file);
  return { config, problems: [...problems, ...web.problems], warnings: [...warnings, ...web.warnings] };
}
