import { isIP } from 'node:net';
import { domainToASCII } from 'node:url';
import * as z from 'zod';
import { checkAccess, passwordKeys, serverNameKey, serverTrustKeys, tokenKeys } from '../../config/http-access.ts';
import { lxdAccessSchema } from '../../config/instance-rules.ts';
import { secretFile } from '../../config/secret.ts';
import { plainText } from '../../engine/plain-text.ts';
import { normalizeHost } from '../../protocols/address.ts';
import { describeInvalidUrl, WebUrl } from '../../protocols/http/web-url.ts';
import { areOfSeveralHosts, MAX_PROBES, MAX_PROBING_INSTANCES, type Protocol } from './facts.ts';

const isSocketUrl = (text: string): boolean => /^(tcp|tls):\/\/[^/?#@]+:[1-9]\d*\/?$/i.test(text) && URL.canParse(text);

const url = z
  .string()
  .trim()
  .refine((text) => (WebUrl.canParse(text) && new URL(text).port !== '0') || isSocketUrl(text), {
    abort: true,
    error: ({ input }) =>
      describeInvalidUrl(String(input), 'https://www.example.net/, tcp://HOST:PORT or tls://HOST:PORT'),
  })
  .transform((text) => (isSocketUrl(text) ? text : new WebUrl(text)));

const status = z.int().min(200).max(599);

const httpKeys = {
  status: z
    .union([status, z.array(status).min(1)], { error: 'expected a status from 200 to 599, or a list of them' })
    .optional()
    .describe(
      'Expected status, or a list. Default: 200 to 399, and 401 or 403 after a redirect. With a 3xx, no redirect is followed.',
    ),
  text: z.string().min(1).max(1000).optional().describe('Text that the first MiB of the response must contain.'),
  headers_file: secretFile().optional().describe('File with headers of the request, one `Name: value` per line.'),
  ...passwordKeys,
  ...tokenKeys,
};

const tlsKeys = {
  ...serverTrustKeys,
  server_name: serverNameKey.describe(
    'Name that the certificate must have, instead of that in the URL. Also sent as SNI.',
  ),
};

/** `NAME` or `PROJECT/NAME`. */
export const isInstanceName = (text: string): boolean => /^([^\s/]+\/)?[a-z\d][a-z\d-]*$/i.test(text);

export const withProject = (name: string): string => (name.includes('/') ? name : `default/${name}`);

const probe = z.strictObject({
  url: url.describe('`https://…`, `http://…`, `tcp://HOST:PORT` or `tls://HOST:PORT`.'),
  name: z
    .string()
    .trim()
    .refine((name) => /^[^\r\n]{1,100}$/u.test(name), {
      error: 'expected one line of at most 100 characters',
      abort: true,
    })
    .refine((name) => plainText(name) === name.replaceAll(/\p{Z}+/gu, ' '), 'has a control or invisible character')
    .optional()
    .describe('Value of the label `probe`. Default: from the URL.'),
  address: z
    .union([z.ipv4(), z.ipv6()], { error: 'not an IP address' })
    .optional()
    .describe('Address to connect to, instead of that of the name in the URL.'),
  family: z.enum(['ipv4', 'ipv6']).optional().describe('Only use this IP family. By default, either one is enough.'),
  from: z
    .string()
    .refine(isInstanceName, 'expected the name of an instance, such as web1 or PROJECT/web1')
    .transform(withProject)
    .optional()
    .describe(
      'Instance whose way to the internet is tested with this URL: `web1` or `PROJECT/web1`. Each needs two URLs.',
    ),
  ...tlsKeys,
  ...httpKeys,
});
export type ProbeConfig = z.output<typeof probe>;

export function partsOfUrl(config: ProbeConfig) {
  const { hostname, port, protocol: scheme } = new URL(String(config.url));
  const protocol = scheme.slice(0, -1) as Protocol;
  // `URL` only converts international names for schemes that it knows.
  const host = normalizeHost(domainToASCII(hostname) || hostname);
  return { protocol, host, port: Number(port || (protocol === 'https' ? 443 : 80)) };
}

/** `www.example.net/health` for HTTPS. Other names keep their scheme, which tells them from those of derived probes. */
export function nameOfProbe({ address, family, name, url: text }: ProbeConfig): string {
  const { host, pathname, port, protocol } = new URL(String(text));
  const scheme = protocol === 'https:' && port === '' ? '' : `${protocol}//`;
  const suffix = address ? ` at ${normalizeHost(address)}` : family ? ` by ${family.replace('ip', 'IP')}` : '';
  return name ?? `${scheme}${host.toLowerCase()}${pathname === '/' ? '' : pathname}${suffix}`;
}

/** Rejects keys that would have no effect. */
function checkProbe(config: ProbeConfig, context: z.core.$RefinementCtx): void {
  const report = (key: string, message: string) => context.addIssue({ code: 'custom', path: [key], message });
  if (config.from) {
    checkInternetProbe(config, report);
    return;
  }
  const { host, protocol } = partsOfUrl(config);
  for (const key of Object.keys(httpKeys))
    if (key in config && !protocol.startsWith('http')) report(key, 'needs a URL with http:// or https://');
  // A URL with http:// may redirect to HTTPS.
  for (const key of Object.keys(tlsKeys))
    if (key in config && protocol === 'tcp') report(key, 'needs a URL with https://, http:// or tls://');
  const version = isIP(config.address ?? host);
  if (config.family && version !== 0 && config.family !== `ipv${version}`)
    report('family', `the address is one of IPv${version}`);
}

function checkInternetProbe({ from: _, url, ...others }: ProbeConfig, report: (key: string, message: string) => void) {
  if (typeof url === 'string')
    report('url', 'a probe with from needs http:// or https://, because it uses curl or wget');
  else if (url.hasSecret)
    report(
      'url',
      'a probe with from must have no login or query: the instance and the events of its server show the URL',
    );
  for (const key of Object.keys(others)) report(key, `cannot be used with from: ${explainUnused(key)}`);
}

function explainUnused(key: string): string {
  if (key in tlsKeys) return 'this probe tests the way out, and verifies no certificate';
  if (key === 'status' || key === 'text') return 'any answer proves that the way out works';
  if (key in httpKeys) return 'no secret is passed into an instance';
  return key === 'name'
    ? 'the probe is named after its instance'
    : 'the instance resolves the name and chooses the address';
}

/** By `PROJECT/NAME`. */
export function listUrlsByInstance(configs: readonly ProbeConfig[]): ReadonlyMap<string, readonly string[]> {
  const byInstance = Map.groupBy(
    configs.filter(({ from }) => from),
    ({ from = '' }) => from,
  );
  return new Map(
    [...byInstance].map(([from, same]) => [from, [...new Set(same.map(({ url }) => new URL(String(url)).href))]]),
  );
}

export const MAX_URLS_OF_INSTANCE = 4;

function checkInstances(
  { lxd, targets }: { lxd?: unknown; targets: readonly ProbeConfig[] },
  context: z.core.$RefinementCtx,
) {
  const report = (path: readonly (string | number)[], message: string) =>
    context.addIssue({ code: 'custom', path: [...path], message });
  const urlsByInstance = listUrlsByInstance(targets);
  if (urlsByInstance.size > 0 && !lxd)
    report(['lxd'], 'missing: a probe with from needs a connection that may exec in its instance');
  if (urlsByInstance.size > MAX_PROBING_INSTANCES)
    report(['targets'], `probes run in more than ${MAX_PROBING_INSTANCES} instances`);
  for (const [instance, urls] of urlsByInstance) {
    const path = ['targets', targets.findIndex(({ from }) => from === instance), 'from'];
    if (!areOfSeveralHosts(urls))
      report(
        path,
        `${instance} needs a second probe with an unrelated host, so that the failure of one site is no alarm`,
      );
    if (urls.length > MAX_URLS_OF_INSTANCE) report(path, `${instance} has more than ${MAX_URLS_OF_INSTANCE} URLs`);
  }
}

function checkNames(configs: readonly ProbeConfig[], context: z.core.$RefinementCtx): void {
  const names = configs.map((config) => (config.from ? undefined : nameOfProbe(config)));
  for (const [index, name] of names.entries())
    if (name !== undefined && names.indexOf(name) < index)
      context.addIssue({
        code: 'custom',
        path: [index],
        message: `two probes are called ${name}: give one of them a name`,
      });
}

const ifValid = { when: ({ issues }: z.core.ParsePayload) => issues.length === 0 };

const pattern = z.string().trim().min(1);

const isTargetPattern = (text: string): boolean =>
  isIP(text) !== 0 ||
  isIP(text.replace(/^\[|\]?(:\d+)?$/g, '')) !== 0 ||
  (text.includes('*') && /^[\da-f.:[\]*]+$/i.test(text)) ||
  z.union([z.cidrv4(), z.cidrv6()]).safeParse(text).success;

export const probesConfig = z
  .strictObject({
    targets: z
      .array(
        z.union(
          [
            url.transform((text): ProbeConfig => ({ url: text })),
            probe.superRefine(checkAccess).superRefine(checkProbe, ifValid),
          ],
          { error: 'expected a URL, or a mapping with the key url' },
        ),
      )
      .max(MAX_PROBES, `more than ${MAX_PROBES} probes`)
      .superRefine(checkNames, ifValid)
      .default([])
      .describe('Services to test: a URL, or a mapping with `url`.'),
    lxd: lxdAccessSchema('It needs the right to exec in the instances that `from` names.'),
    derived: z
      .boolean()
      .default(false)
      .describe('Also test the TCP ports of the forwards, load balancers and proxy devices of LXD or Incus.'),
    exclude_projects: z
      .array(pattern)
      .default([])
      .describe('Projects whose published addresses get no derived probe. `*` matches any text.'),
    exclude_targets: z
      .array(pattern.refine(isTargetPattern, 'not an address, ADDRESS:PORT or a prefix'))
      .default([])
      .describe(
        'Published addresses without a derived probe: `203.0.113.66`, `203.0.113.64/28`, `203.0.113.66:6697`, `"*:25"`.',
      ),
  })
  .refine(({ derived, targets }) => derived || targets.length > 0, {
    message: 'list a URL, or set derived: true',
    path: ['targets'],
  })
  .superRefine(checkInstances, ifValid)
  .describe('Probes: tests of services by HTTP, TCP and TLS, as a client sees them.');
export type ProbesConfig = z.output<typeof probesConfig>;
