import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createLimits } from '../../checks/framework/limits.ts';
import type { Config } from '../../config/schema.ts';
import { toYaml } from '../../rules/yaml.ts';
import { limitsNotice, withComments } from '../alerts/comments.ts';
import { generatedNotice } from './shipped.ts';
import type { Site } from './site.ts';
import { listRuleFiles } from './site-rules.ts';
import type { GeneratedFile } from './written-files.ts';

const FROZEN_FILE = 'rules/recording.yml';

/**
 * @param folder the one that gets `rules/`. It keeps its frozen recording rules for as long as it has their file.
 * @param isShared whether Prometheus and Alertmanager also serve others
 */
export function renderRules(config: Config, site: Site, folder: string, isShared = false): readonly GeneratedFile[] {
  const files = listRuleFiles(config, site, { isShared, hasFrozen: existsSync(join(folder, FROZEN_FILE)) });
  const limits = createLimits(config.limits);
  return files.map((file) => {
    const path = `rules/${file.name}.yml`;
    const notice = path === FROZEN_FILE ? [generatedNotice] : [generatedNotice, ...limitsNotice];
    return { path, text: toYaml(notice, [withComments(file, { limits })]) };
  });
}
