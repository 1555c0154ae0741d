import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const labRoot = join(process.env.TMPDIR ?? tmpdir(), 'rackwatch-lab');

/** An exporter of Debian sid, which `test/support/labs/newest.sh` downloads. @param name `blackbox`, `frr`, `ipmi` or `snmp` */
export const newestExporter = (name) => join(labRoot, 'sid/bin', `prometheus-${name}-exporter`);
