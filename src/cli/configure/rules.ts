import type { Config } from '../../config/schema.ts';
import { toYaml } from '../../rules/yaml.ts';
import { withComments } from '../alerts/comments.ts';
import { generatedNotice } from './shipped.ts';
import type { Site } from './site.ts';
import { listRuleFiles } from './site-rules.ts';
import type { GeneratedFile } from './written-files.ts';

/** @param isShared whether Prometheus and Alertmanager also serve others */
export function renderRules(config: Config, site: Site, isShared = false): readonly GeneratedFile[] {
  return listRuleFiles(config, site, isShared).map((file) => ({
    path: `rules/${file.name}.yml`,
    text: toYaml([generatedNotice], [withComments(file)]),
  }));
}
