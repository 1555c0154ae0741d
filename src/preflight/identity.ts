import type { FactsView } from '../engine/insight.ts';
import { cephFacts } from '../sources/ceph/facts.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';

/** The systems that an answer is about. Names do not identify them: two clusters can have the same names of members. */
export interface Identity {
  /** `lxd` or `incus` */
  readonly server: string | undefined;
  /** SHA-256 fingerprint of the certificate of LXD or Incus. All members share it, and a renewal changes it. */
  readonly certificate: string | undefined;
  /** Only known with `monitor_keyring`. */
  readonly cephFsid: string | undefined;
  readonly osds: readonly OsdIdentity[];
}

interface OsdIdentity {
  readonly id: number;
  readonly host: string | undefined;
  /** IP address on the public network. */
  readonly address: string | undefined;
}

export function identify(facts: FactsView): Identity {
  const ceph = facts.of(cephFacts)[0]?.facts;
  const lxd = facts.of(lxdFacts).find((target) => target.facts.server)?.facts;
  return {
    server: lxd?.server,
    certificate: facts.of(lxdFacts).flatMap((target) => target.facts.certificateFingerprint ?? [])[0],
    cephFsid: ceph?.fsid,
    osds: (ceph?.osds ?? []).map(({ address, host, id }) => ({ id: Number(id), host, address })),
  };
}
