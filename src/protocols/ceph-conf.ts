/**
 * Returns the sections of a ceph.conf or a keyring. The last value of a repeated key applies. Keys before the first
 * section are in `global`. Spaces, hyphens and underscores in a key are equivalent. A backslash at the end of a line
 * continues the line, # and ; start a comment, and values can be quoted
 * (doc/rados/configuration/ceph-conf.rst, src/common/ConfUtils.cc).
 */
export function readSections(text: string): ReadonlyMap<string, ReadonlyMap<string, string>> {
  let section = new Map<string, string>();
  const sections = new Map([['global', section]]);
  for (const line of text.replaceAll(/\\\r?\n/g, ' ').split(/\r?\n/)) {
    const content = line.replace(/[#;].*$/, '').trim();
    const name = /^\[(.+)\]$/.exec(content)?.[1]?.trim();
    if (name !== undefined) {
      section = sections.getOrInsertComputed(name, () => new Map());
    }
    const [, key, value = ''] = /^([^=]+)=(.*)$/.exec(content) ?? [];
    if (key !== undefined) section.set(key.trim().replaceAll(/[\s-]+/g, '_'), unquote(value.trim()));
  }
  return sections;
}

const unquote = (value: string): string => /^(["'])(.*)\1$/.exec(value)?.[2]?.trim() ?? value;
