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

updateFiles([...generateFindingTests(), [INDEX, withRunbookTables(readFileSync(root + INDEX, 'utf8'))]], COMMAND);

// This module reads the tests, so it is loaded after they were written.
const { countMutedKinds, describeMutedKinds } = await import('./muted-kinds.ts');
const mutedKinds = countMutedKinds();
const files = [...renderRuleFiles({ mutedKinds }), renderRecordingFile(ipmiExporterRecordings)];
updateFiles(
  [
    ['src/rules/muted-kinds.ts', describeMutedKinds(mutedKinds)],
    ...files.map((file) => [`alerts/rules/${file.name}.yml`, toYaml(file)] as const),
  ],
  COMMAND,
);
