import { X509Certificate } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import * as z from 'zod';
import { tryReadText } from '../config/configured-file.ts';
import { parseYaml } from '../config/yaml-file.ts';

const tlsKeys = z.object({
  tls_server_config: z.object({ cert: z.string().nullish(), cert_file: z.string().nullish() }).nullish(),
});

/** Empty if `serve` does not use TLS. */
interface OwnCertificate {
  /** The fingerprint, because the certificate rarely has the name of the local address. */
  readonly pin?: string;
  /** Why it is unknown whether `serve` presents a certificate, or which one. */
  readonly unknown?: { readonly file: string; readonly fault: string };
}

export function findOwnCertificate(webConfigFile: string | undefined): OwnCertificate {
  if (webConfigFile === undefined) return {};
  return readWith(webConfigFile, (text) => {
    const { errors, value } = parseYaml(text, webConfigFile);
    if (errors.length > 0) return invalid(webConfigFile);
    const tls = tlsKeys.parse(value ?? {}).tls_server_config;
    if (tls?.cert) return pinOf(tls.cert);
    return tls?.cert_file ? readWith(resolve(dirname(webConfigFile), tls.cert_file), pinOf) : {};
  });
}

const pinOf = (pem: string): OwnCertificate => ({ pin: new X509Certificate(pem).fingerprint256 });
const invalid = (file: string): OwnCertificate => ({ unknown: { file, fault: 'is not valid: run rackwatch check' } });

function readWith(file: string, parse: (text: string) => OwnCertificate): OwnCertificate {
  const { fault, text } = tryReadText(file);
  if (fault !== undefined) return { unknown: { file, fault } };
  try {
    return parse(text);
  } catch {
    return invalid(file);
  }
}
