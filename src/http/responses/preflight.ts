import { networkInterfaces } from 'node:os';
import type { Preflight } from '../../preflight/preflight.ts';

/** The body of `/api/preflight`, and the output of `preflight --json`. `Preflight` describes the fields. */
export interface PreflightResponse {
  readonly member: string;
  readonly answer: 'yes' | 'no' | 'unknown';
  readonly reasons: readonly ReasonResponse[];
  readonly conditions: readonly { readonly kind: string; readonly text: string }[];
  readonly notes: readonly { readonly text: string; readonly check?: string; readonly thing?: string }[];
  readonly moves: readonly { readonly instance: string; readonly to: readonly string[] }[];
  readonly stops: readonly string[];
  readonly units: readonly { readonly thing: string; readonly works: boolean }[];
  readonly unrequestedStops: readonly string[];
  readonly identity: IdentityResponse;
}

export interface IdentityResponse {
  /** Whether the answer is from `rackwatch demo`. */
  readonly isSimulated: boolean;
  readonly server?: string | undefined;
  /** Of the host of rackwatch. They identify the instance in which it runs, also behind a proxy. */
  readonly macAddresses?: readonly string[] | undefined;
  readonly certificate?: string | undefined;
  readonly cephFsid?: string | undefined;
  readonly osds: readonly {
    readonly id: number;
    readonly host?: string | undefined;
    readonly address?: string | undefined;
  }[];
}

export interface ReasonResponse {
  readonly when: 'now' | 'then';
  readonly isUnknown: boolean;
  readonly text: string;
  readonly check: string;
  readonly thing: string;
  readonly remedy: string;
  /** Only from the command. Waiting does not help then. */
  readonly isLoginRefused?: boolean;
}

function listOwnMacAddresses(): readonly string[] {
  try {
    const all = Object.values(networkInterfaces()).flatMap((entries = []) => entries.map(({ mac }) => mac));
    return [...new Set(all)].filter((mac) => mac !== '00:00:00:00:00:00');
  } catch {
    // A sandbox can forbid netlink.
    return [];
  }
}

export const toPreflightResponse = (result: Preflight, isSimulated = false): PreflightResponse => ({
  member: result.member,
  answer: result.answer,
  reasons: result.reasons.map(({ check, isUnknown, remedy, text, thing, when }) => ({
    when,
    isUnknown,
    text,
    check,
    thing,
    remedy,
  })),
  conditions: result.conditions.map(({ kind, text }) => ({ kind, text })),
  notes: result.notes.map(({ check, text, thing }) => ({ text, ...(check && { check }), ...(thing && { thing }) })),
  moves: result.moves.map(({ instance, to }) => ({ instance, to })),
  stops: result.stops,
  units: result.units.map(({ thing, works }) => ({ thing, works })),
  unrequestedStops: result.unrequestedStops,
  identity: {
    isSimulated,
    server: result.identity.server,
    macAddresses: isSimulated ? [] : listOwnMacAddresses(),
    certificate: result.identity.certificate,
    cephFsid: result.identity.cephFsid,
    osds: result.identity.osds.map(({ address, host, id }) => ({ id, host, address })),
  },
});
