import { X509Certificate } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import * as z from 'zod';
import { parseYaml } from '../config/yaml-file.ts';
import { readText } from '../protocols/text-file.ts';

const tlsKeys = z.object({
  tls_server_config: z.union([z.object({ cert: z.string() }), z.object({ cert_file: z.string() })]),
});

/**
 * The fingerprint of the certificate that `serve` presents, which rarely has the name of the local address.
 * Undefined without TLS, or if this user cannot read the files.
 */
export function findOwnPin(webConfigFile: string | undefined): string | undefined {
  if (webConfigFile === undefined) return undefined;
  try {
    const { tls_server_config: tls } = tlsKeys.parse(parseYaml(readText(webConfigFile), webConfigFile).value);
    const pem = 'cert' in tls ? tls.cert : readText(resolve(dirname(webConfigFile), tls.cert_file));
    return new X509Certificate(pem).fingerprint256;
  } catch {
    return undefined;
  }
}
