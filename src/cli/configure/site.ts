import type { ProxyConfig } from '../../config/proxy.ts';
import { type Config, clusterLabelOf } from '../../config/schema.ts';
import type { AlertingProgram } from '../../model/watching/delivery.ts';
import { localAddressOf } from '../listen-address.ts';
import type { Digest } from './digest.ts';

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

export function describeSite({ links, listen, proxy, sources }: Config): Site {
  const address = localAddressOf(listen);
  return {
    cluster: clusterLabelOf({ links, sources }),
    address,
    url: toBaseUrl(links.rackwatch?.href ?? `http://${address}`),
    grafanaUrl: links.grafana && toBaseUrl(links.grafana.href),
    proxy,
  };
}

/** Drops credentials, query and the final slash. Encodes braces, because the URL becomes part of templates. */
function toBaseUrl(text: string): string {
  const { origin, pathname } = new URL(text);
  return `${origin}${pathname}`
    .replace(/\/+$/, '')
    .replaceAll(/[{}"$]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
}
