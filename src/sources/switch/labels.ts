/**
 * Returns a unique name for each key. Appends the key to a name that is empty or already in use, so that each row gets
 * its own series.
 */
export function uniqueNames(names: Iterable<readonly [key: string, name: string]>): ReadonlyMap<string, string> {
  const nameByKey = new Map<string, string>();
  const usedNames = new Set<string>();
  for (const [key, name] of names) {
    const uniqueName = name === '' || usedNames.has(name) ? `${name} #${key}`.trim() : name;
    usedNames.add(uniqueName);
    nameByKey.set(key, uniqueName);
  }
  return nameByKey;
}

const iosNamePrefix = /^(?:Sw\d+, PS\w+|Switch#\d+, Fan#\d+|SW#\d+, Sensor#\d+)/i;
const trailingState =
  /(?:-state|[\s,:]+(?:[-(]\s*|is )?(?:normal|warning|critical|shut ?down|no (?:input|power|input power)|not ?(?:exist|present|functioning|powered|ok)|fail(?:ed|ure)?|faulty?|ok(?:ay)?|good|bad|green|yellow|red)\)?)$/i;

/** Removes the state that IOS includes in a name (`Sw1, PS2 Faulty`), so that a fault does not change the label. */
export const withoutState = (name: string): string => iosNamePrefix.exec(name)?.[0] ?? name.replace(trailingState, '');

/**
 * Finds the port in the name of a sensor: `Gi1/0/52 Receive Power Sensor`, `Ethernet1/36(celsius)`. The lane number
 * follows the port name (`Ethernet49/1`) or the word "lane". A plain number never counts as a port name.
 */
export function findPort(name: string, ports: ReadonlySet<string>): { ifName: string; lane: string } | undefined {
  for (const word of name.split(/[ ()]/).filter((token) => /\D/.test(token))) {
    if (ports.has(word)) return { ifName: word, lane: /\blane (\d+)/i.exec(name)?.[1] ?? '' };
    const [, port = '', lane = ''] = /^(.+)\/(\d+)$/.exec(word) ?? [];
    if (ports.has(port)) return { ifName: port, lane };
  }
  return undefined;
}

/** The number of the switch in the name of a part: `Sw2, PS1`, `Switch 2 - Power Supply A`, `main of unit 2`. */
export const findUnit = (name: string): string | undefined =>
  /(?:^(?:sw|switch|chassis|unit)[ #]?| of unit )(\d+)\b/i.exec(name)?.[1];
