import { readFileSync } from 'node:fs';
import os from 'node:os';

export interface NameFiles {
  readonly hostname: string;
  /** Text of /etc/hosts. */
  readonly hosts: string;
  /** Text of /etc/resolv.conf. */
  readonly resolvConf: string;
}

/** Whether `name` is a name of this machine according to local files, without a DNS lookup. */
export function isMachineName(name: string, files: NameFiles = readNameFiles()): boolean {
  return machineNames(files).includes(name.toLowerCase());
}

/** The host name, its aliases in /etc/hosts, and the short host name followed by each search domain. */
export function machineNames({ hostname, hosts, resolvConf }: NameFiles): readonly string[] {
  const host = hostname.toLowerCase();
  const [shortName = ''] = host.split('.');
  const aliases = fieldsByLine(hosts).flatMap(([, ...names]) =>
    names.includes(host) || names.includes(shortName) ? names : [],
  );
  const domains = fieldsByLine(resolvConf).flatMap(([key = '', ...values]) =>
    ['search', 'domain'].includes(key) ? values : [],
  );
  return [host, ...aliases, ...domains.map((domain) => `${shortName}.${domain.replace(/\.$/, '')}`)];
}

const fieldsByLine = (text: string): string[][] =>
  text.split('\n').map((line) =>
    line
      .replace(/[#;].*/, '')
      .toLowerCase()
      .split(/\s+/)
      .filter(Boolean),
  );

const readNameFiles = (): NameFiles => ({
  hostname: os.hostname(),
  hosts: readIfPresent('/etc/hosts'),
  resolvConf: readIfPresent('/etc/resolv.conf'),
});

function readIfPresent(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
