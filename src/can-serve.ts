import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findRefusal } from './cli/dry-start.ts';

/**
 * `can-serve.js [OPTION …]`: exits with 1 if `serve` would refuse to start with these options. The Debian package runs
 * it with the settings of the running service, and reads the reason from the file `refusal` in their runtime directory.
 */
const folder = process.env['RUNTIME_DIRECTORY'];
const refusal = await findRefusal(process.argv.slice(2));
if (refusal !== undefined) process.stderr.write(`${refusal}\n`);
if (refusal !== undefined && folder) writeFileSync(join(folder, 'refusal'), `${refusal}\n`);
process.exit(refusal === undefined ? 0 : 1);
