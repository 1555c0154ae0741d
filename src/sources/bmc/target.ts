import { loadTrustOptions } from '../../config/http-access.ts';
import { bracketIPv6 } from '../../engine/brackets.ts';
import type { Clock } from '../../engine/clock.ts';
import type { CollectInput, Collector } from '../../engine/source.ts';
import type { InventoryPool } from '../../protocols/ipmi/inventory.ts';
import { udpTransport } from '../../protocols/ipmi/transport.ts';
import type { Secret } from '../../protocols/secret.ts';
import type { BmcConfig, BmcTargetConfig } from './config.ts';
import type { BmcFacts } from './facts.ts';
import { type Bmc, omitUndefined, type ReportUnread } from './hardware/hardware.ts';
import { IpmiBmc } from './hardware/ipmi-bmc.ts';
import { RedfishBmc } from './hardware/redfish-bmc.ts';

/** The client that the collectors of one BMC receive. */
export interface BmcTarget {
  readonly member: string;
  /** Configured address or name without port. */
  readonly address: string;
  readonly bmc: Bmc;
  /** Whether the configured user and password are a vendor's default. Sends no request to the BMC. */
  hasVendorLogin(): boolean;
}

export type BmcCollector = Collector<BmcTarget, BmcFacts>;

/** Collects the names of unread sensors, which leave the rest of their list complete. */
export function trackUnread(reportUnread: CollectInput<BmcTarget>['reportUnread']) {
  const names: string[] = [];
  const report: ReportUnread = (unread) => {
    if (unread === 'others') return reportUnread('the rest of the list');
    names.push(...unread);
    for (const name of unread) reportUnread(name, []);
  };
  return { names, report };
}

interface SharedContext {
  readonly clock: Clock;
  readonly pool: InventoryPool;
  /** Timeout of a cycle. */
  readonly cycleMs: number;
  readonly minAgeMs?: number;
}

const MAX_BODY_BYTES = 4 * 1024 * 1024;

/** Default logins from manuals, as `user password`. */
const vendorDefaultLogins = new Set([
  'ADMIN ADMIN', // Supermicro, until 2020
  'root calvin', // Dell
  'USERID PASSW0RD', // IBM, Lenovo
  'admin admin', // ASRock Rack, ASUS, Fujitsu, HPE LO100, Inspur
  'admin password', // Cisco, Gigabyte
  'admin cmb9.admin', // Quanta
  'root 0penBmc', // OpenBMC
  'root changeme', // Oracle, Sun
  'root superuser', // Intel
  'Administrator Admin@9000', // Huawei
  'root Huawei12#$', // Huawei, older
]);

/** Creates the client for a target, whose settings override the defaults. @throws if a setting or file is missing */
export function openTarget(defaults: BmcConfig['defaults'], target: BmcTargetConfig, shared: SharedContext): BmcTarget {
  const login = { ...defaults, ...omitUndefined(target) };
  const { address, member } = target;
  if (login.user === undefined) throw new Error(`BMC of ${member}: user is missing`);
  // The target's `password` and `password_file` both take precedence over either default.
  const secret = target.password ?? target.password_file ?? login.password ?? login.password_file;
  if (!secret) throw new Error(`BMC of ${member}: password_file or password is missing`);
  const open = login.protocol === 'redfish' ? openRedfish : openIpmi;
  const { user } = login;
  return {
    member,
    address,
    bmc: open({ ...login, address, user, secret }, shared),
    hasVendorLogin: () => vendorDefaultLogins.has(`${user} ${secret.reveal()}`),
  };
}

type Login = Omit<BmcTargetConfig, 'user' | 'member'> & { readonly user: string; readonly secret: Secret };

function openIpmi(login: Login, { clock, pool }: SharedContext): Bmc {
  const bmcKey = login.bmc_key_file;
  return new IpmiBmc({
    transport: udpTransport(login.address, login.port),
    credentials: {
      user: login.user,
      password: () => login.secret.reveal(),
      bmcKey: bmcKey && (() => bmcKey.reveal()),
      privilege: login.privilege ?? 'user',
      nameOnlyLookup: login.name_only_lookup,
    },
    cipherSuite: login.cipher_suite,
    idle: login.keep_session === false ? 'close' : 'keep',
    window: login.window ?? 4,
    clock,
    pool,
    assumeBmcOwner: login.assume_bmc_owner,
    ignoreScanningDisabled: login.ignore_scanning_disabled,
    supermicroPmbus: login.supermicro_pmbus,
  });
}

function openRedfish(login: Login, { clock, cycleMs, minAgeMs }: SharedContext): Bmc {
  const host = bracketIPv6(login.address);
  const port = login.port === undefined ? '' : `:${login.port}`;
  return new RedfishBmc({
    origin: `${login.plain_http ? 'http' : 'https'}://${host}${port}`,
    user: login.user,
    password: () => login.secret.reveal(),
    authentication: login.authentication ?? 'basic',
    ...loadTrustOptions(login),
    maxBodyBytes: login.max_body_bytes ?? MAX_BODY_BYTES,
    clock,
    cycleMs,
    minAgeMs,
  });
}
