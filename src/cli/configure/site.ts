import type { ProxyConfig } from '../../config/proxy.ts';
import { type Config, clusterLabelOf } from '../../config/schema.ts';
import type { AlertingProgram } from '../../model/watching/delivery.ts';
import { localAddressOf } from '../listen-address.ts';
import { findOwnCertificate } from '../own-certificate.ts';
import type { Digest } from './digest.ts';
import { reaches } from './links.ts';

/** The addresses and names that the generated files share. */
export interface Site {
  /** Value of the label `cluster`. */
  readonly cluster: string;
  /** `HOST:PORT` at which programs on this host reach rackwatch. */
  readonly address: string;
  /** Base of links to the pages and runbooks of rackwatch. */
  readonly url: string;
  readonly grafanaUrl: string | undefined;
  readonly proxy?: ProxyConfig | undefined;
  /** Absent while they are computed. */
  readonly digests?: Readonly<Record<AlertingProgram, Digest>>;
}

export function describeSite(config: Config): Site {
  const { links, listen, proxy, sources } = config;
  const address = localAddressOf(listen);
  return {
    cluster: clusterLabelOf({ links, sources }),
    address,
    url: toBaseUrl(withOwnScheme(links.rackwatch?.href ?? `http://${address}`, config)),
    grafanaUrl: links.grafana && toBaseUrl(links.grafana.href),
    proxy,
  };
}

/** A link to the port of rackwatch itself follows its TLS, which is usually added after the link. */
const withOwnScheme = (link: string, { listen, web_config_file: webConfig }: Config): string =>
  reaches(link, listen) && findOwnCertificate(webConfig).pin ? link.replace(/^http:/, 'https:') : link;

/** Drops credentials, query and the final slash. Encodes braces, because the URL becomes part of templates. */
function toBaseUrl(text: string): string {
  const { origin, pathname } = new URL(text);
  return `${origin}${pathname}`
    .replace(/\/+$/, '')
    .replaceAll(/[{}"$]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
}
