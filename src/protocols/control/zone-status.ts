import { lookUp } from '../../engine/look-up.ts';

export interface ZoneStatus {
  readonly zone: string;
  readonly state: string;
  /**
   * SOA serial numbers, with NSD's names as keys: `served`, `commit` (transferred but not yet served) and `notified`
   * (announced but not yet transferred).
   */
  readonly serials: Readonly<Record<string, number>>;
  /** Only set for catalog zones. While a catalog is invalid, NSD neither adds nor removes its member zones. */
  readonly isValidCatalog?: boolean;
}

/** NSD 4.9 renamed the state of primary zones. */
const renamedStates: Readonly<Record<string, string>> = { master: 'primary' };

/** Decodes `nsd-control zonestatus`. https://nlnetlabs.nl/documentation/nsd/nsd-control/ */
export const readZoneStatus = (text: string): readonly ZoneStatus[] =>
  [...text.matchAll(/^zone:\t(\S+)\n((?:\t.*\n?)*)/gm)].flatMap(([, zone = '', lines = '']) => {
    // Since NSD 4.9, the line about an invalid catalog can lack its line feed, so `state` may not start a line.
    const state = /\tstate: ([a-z-]+)$/m.exec(lines)?.[1];
    if (state === undefined) return [];
    const serials = [...lines.matchAll(/^\t([a-z]+)-serial: "(\d+)\b/gm)].map(([, kind, serial]) => [
      kind,
      Number(serial),
    ]);
    const catalog = /^\tcatalog: /m.test(lines) ? { isValidCatalog: !lines.includes('\tcatalog-invalid: ') } : {};
    return [{ zone, state: lookUp(renamedStates, state) ?? state, serials: Object.fromEntries(serials), ...catalog }];
  });
