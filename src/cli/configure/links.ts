import { isIP } from 'node:net';
import type { Config } from '../../config/schema.ts';
import { stripBrackets } from '../../engine/brackets.ts';
import { isLoopback, isWildcard, splitAddress } from '../listen-address.ts';

/** The addresses of the generated setups. These programs have no TLS, so no link opens them to the network. */
export const addresses = { grafana: '127.0.0.1:3000', prometheus: '127.0.0.1:9090', alertmanager: '127.0.0.1:9093' };

const programs = [
  ['grafana', 'Grafana'],
  ['prometheus', 'Prometheus'],
  ['alertmanager', 'Alertmanager'],
] as const;

const isLocal = (link: string | undefined): boolean => !link || isLoopback(stripBrackets(new URL(link).hostname));

/** Whether the link can reach a server on `listen` without a proxy. Names are not resolved. */
export function reaches(link: string, listen: string): boolean {
  const { hostname, port: linkPort, protocol } = new URL(link);
  const { host, port } = splitAddress(listen);
  const [linked = '', bound = ''] = [stripBrackets(hostname), host].map((name) =>
    name.replace(/^localhost$/, '127.0.0.1'),
  );
  if (Number(linkPort || (protocol === 'https:' ? 443 : 80)) !== port) return false;
  if (bound === linked || isWildcard(bound)) return true;
  return !isLoopback(bound) && (isIP(linked) === 0 || isIP(bound) === 0);
}

/** The links in messages that lead to no program of this setup. @param setup the value of `--for` */
export function describeDeadLinks({ links, listen, notify }: Config, setup: string): readonly string[] {
  const started = programs.filter(([key]) => setup === 'compose' || (setup === 'debian' && key !== 'grafana'));
  const lines = started.flatMap(([key, name]) => {
    const address = addresses[key];
    const link = links[key]?.origin;
    return link && !reaches(link, address)
      ? [`! links.${key}: ${name} only listens on ${address}. Links to ${link} need a reverse proxy.`]
      : [];
  });
  const own = links.rackwatch?.origin;
  if (own === undefined && notify.length > 0)
    lines.push(
      '! links in messages use the listen address: set links.rackwatch to the address at which people open rackwatch',
    );
  if (own !== undefined && !reaches(own, listen))
    lines.push(
      `! links.rackwatch: rackwatch listens on ${listen}. Links to ${own} need a reverse proxy, or a change of listen.`,
    );
  if (started.length === 0 || !notify.some(({ mail }) => mail)) return lines;
  if (setup !== 'debian' && isLocal(links.alertmanager?.origin))
    lines.push('– the link Silence in mails only works on this host, unless links.alertmanager names a reverse proxy');
  return lines;
}
