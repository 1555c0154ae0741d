import { readFileSync } from 'node:fs';
import { ipmiExporterRecordings } from '../../src/rules/compat-ipmi-exporter.ts';
import { renderRecordingFile, renderRuleFiles } from '../../src/rules/render.ts';
import { toYaml } from '../../src/rules/yaml.ts';
import { root, updateFiles } from '../docs/generated-files.ts';
import { generateFindingTests } from './finding-tests.ts';
import { withRunbookTables } from './runbook-index.ts';

/* Writes all files that follow from the definitions of faults. With `--check`, exits with 1 if one is outdated. */

const COMMAND = 'npm run rules';
const INDEX = 'alerts/runbooks/README.md';

const files = [...renderRuleFiles({}), renderRecordingFile(ipmiExporterRecordings)];
updateFiles(
  [
    ...generateFindingTests(),
    [INDEX, withRunbookTables(readFileSync(root + INDEX, 'utf8'))],
    ...files.map((file) => [`alerts/rules/${file.name}.yml`, toYaml(file)] as const),
  ],
  COMMAND,
);
