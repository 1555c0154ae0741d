/** Value of `environment.server`. */
export type ServerName = 'lxd' | 'incus';

export const serverTitles: Readonly<Record<ServerName, string>> = { lxd: 'LXD', incus: 'Incus' };

/**
 * The parts of LXD's API that rackwatch uses; https://documentation.ubuntu.com/lxd/latest/api/ describes all of it.
 * Optional fields need an API extension, or are null for stopped instances and offline members.
 */
export interface ServerInfo {
  readonly auth: 'trusted' | 'untrusted';
  /** For a certificate, Incus reports its fingerprint and `tls`. */
  readonly auth_user_name?: string;
  readonly auth_user_method?: string;
  readonly api_extensions: readonly string[];
  /** Null for certificates that are restricted to projects. */
  readonly config?: Readonly<Record<string, unknown>> | null;
  readonly environment?: {
    readonly server: string;
    readonly server_clustered: boolean;
    readonly server_name: string;
    readonly server_version: string;
    readonly kernel_version?: string;
    readonly os_name?: string;
    readonly os_version?: string;
    readonly architectures?: readonly string[];
    /** PEM certificate of the cluster or of the standalone server. Absent for untrusted clients. */
    readonly certificate?: string;
    readonly certificate_fingerprint?: string;
    /** `HOST:PORT` for each address of the API. */
    readonly addresses?: readonly string[] | null;
    readonly storage_supported_drivers?: readonly { readonly Name: string; readonly Remote: boolean }[];
  };
}

export interface ClusterMember {
  readonly server_name: string;
  readonly url: string;
  readonly status: string;
  readonly message?: string;
  readonly roles?: readonly string[];
  readonly architecture?: string;
  readonly failure_domain?: string;
  readonly groups?: readonly string[] | null;
  readonly config?: Readonly<Record<string, string>> | null;
}

/** `GET /1.0/cluster/members/NAME/state`, extension cluster_member_state. */
export interface MemberState {
  readonly sysinfo: {
    readonly uptime?: number;
    readonly load_averages?: readonly number[] | null;
    readonly total_ram: number;
    /** Extension state_logical_cpus. */
    readonly logical_cpus?: number;
  };
}

export interface Resources {
  readonly system?: { readonly uuid?: string } | null;
  readonly cpu: { readonly total: number };
  /** See drives.ts. */
  readonly storage?: { readonly disks?: unknown } | null;
  readonly memory: { readonly total: number; readonly used: number };
  readonly load?: { readonly Average1Min: number; readonly Average5Min: number; readonly Average10Min: number } | null;
  readonly network: {
    readonly cards: readonly { readonly ports?: readonly NetworkPort[] | null }[] | null;
  };
}

export interface NetworkPort {
  readonly id: string;
  /** Permanent MAC address. */
  readonly address?: string;
  /** The carrier, from ethtool. */
  readonly link_detected?: boolean;
  /** Mbit/s; absent without a carrier. */
  readonly link_speed?: number;
}

export interface Instance {
  readonly name: string;
  readonly project: string;
  readonly type: string;
  readonly architecture: string;
  readonly status: string;
  readonly location: string;
  readonly profiles?: readonly string[] | null;
  readonly created_at?: string;
  readonly last_used_at?: string;
  readonly ephemeral?: boolean;
  /** Missing while the member of the instance does not answer. */
  readonly expanded_config?: Readonly<Record<string, string>> | null;
  readonly expanded_devices?: Readonly<Record<string, Readonly<Record<string, string>>>> | null;
  readonly snapshots?: readonly Snapshot[] | null;
  /** Backups stored on the server. `lxc export` deletes its backup after the download. */
  readonly backups?: readonly Snapshot[] | null;
  readonly state?: InstanceState | null;
  /** Not from the server: for how long `InstanceReader` has cached `state`. Undefined if it was just read. */
  readonly stateAgeMs?: number | undefined;
  /** Not from the server: `limitInstance` has left out devices. */
  readonly hasMoreDevices?: true;
}

export interface Snapshot {
  readonly created_at?: string;
}

export interface InstanceState {
  /** Not from the server: `limitInstance` has left out interfaces with their addresses. */
  readonly hasMoreInterfaces?: true;
  /** -1 if unknown, as for virtual machines whose agent does not answer. */
  readonly processes?: number;
  readonly memory?: { readonly usage: number } | null;
  readonly disk?: Readonly<Record<string, { readonly usage: number; readonly total?: number }>> | null;
  readonly network?: Readonly<
    Record<
      string,
      {
        readonly type?: string;
        readonly hwaddr?: string;
        /** Name of the peer interface on the host. Empty if the instance created the interface, as Docker does. */
        readonly host_name?: string;
        readonly addresses?: readonly { readonly address: string; readonly scope: string }[];
      }
    >
  > | null;
}

export interface StoragePool {
  readonly name: string;
  /** Missing if the client may not read the configuration. */
  readonly config?: Readonly<Record<string, string>>;
  /** Empty if the server cannot load the pool. */
  readonly driver: string;
  /** Created, Pending, Errored, Unavailable, Unknown. In a cluster, the status on a member can differ from it. */
  readonly status?: string;
  /** URLs of the instances, images, profiles and custom volumes that the client may see. */
  readonly used_by?: readonly string[];
}

export interface PoolResources {
  readonly space: { readonly used?: number; readonly total: number };
  readonly inodes?: { readonly used?: number; readonly total: number };
}

/** An object in a project. Bucket and volume names are only unique per pool, and in local pools only per member. */
interface ProjectObject {
  readonly name: string;
  readonly project?: string;
  readonly config?: Readonly<Record<string, string>> | null;
}

/** Extension storage_buckets. */
export interface StorageBucket extends ProjectObject {
  /** Member that stores the bucket or volume; `none` or empty if all members share it. */
  readonly location?: string;
}

/** A volume, or a snapshot with the name VOLUME/SNAPSHOT. */
export interface StorageVolume extends StorageBucket {
  readonly type: string;
  readonly created_at?: string;
}

/** Extension storage_volume_full of Incus. */
export interface FullStorageVolume extends StorageVolume {
  /** `filesystem`, `block` or `iso`. */
  readonly content_type?: string;
  readonly snapshots?: readonly Snapshot[] | null;
  readonly backups?: readonly Snapshot[] | null;
  readonly state?: { readonly usage?: { readonly used?: number; readonly total?: number } | null } | null;
}

export interface Project {
  readonly name: string;
  /** `standby` for a replica of a project of another cluster. Extension project_replica_mode of LXD 6.9. */
  readonly replica_mode?: string;
  readonly config?: Readonly<Record<string, string>>;
}

/** Extension instance_placement_groups of LXD 6. */
export type PlacementGroup = ProjectObject;

export interface ProjectState {
  readonly resources: Readonly<Record<string, { readonly Limit: number; readonly Usage: number }>>;
}

/** An image on the server. This includes `cached` images, which LXD downloaded to create an instance. */
export interface Image {
  readonly size: number;
  /** Whether LXD regularly replaces the image with the latest version from its source. */
  readonly auto_update: boolean;
  /** Time when the server stored the image. `created_at` is set by the author of the image. */
  readonly uploaded_at: string;
}

/** An identity of LXD 5.21 and later, extension access_management. */
export interface AuthIdentity {
  readonly name: string;
  /** PEM certificate; empty for identities without TLS. Extension access_management_tls. */
  readonly tls_certificate?: string;
}

/** A certificate of the trust store. */
export interface TrustedCertificate {
  readonly name: string;
  /** `client`, `metrics`, or `server` for members. */
  readonly type: string;
  /** In PEM format. */
  readonly certificate: string;
}

export interface Warning {
  readonly status: string;
  readonly location: string;
  readonly project: string;
  readonly type: string;
  readonly severity: string;
  readonly first_seen_at?: string;
  readonly last_seen_at?: string;
  readonly count?: number;
  readonly last_message?: string;
  /** URL of the affected object. LXD 5.0 leaves it empty in warnings about members. */
  readonly entity_url?: string;
}

export interface Operation {
  readonly id?: string;
  /** `token` for trust, join and image tokens, which the server lists as running until they are used or expire. */
  readonly class?: string;
  readonly description: string;
  readonly created_at?: string;
  /** URLs of the affected objects by type. */
  readonly resources?: Readonly<Record<string, readonly string[]>> | null;
  /** LXD 6 names the affected object here instead. */
  readonly metadata?: { readonly entity_url?: string } | null;
  readonly location?: string;
  readonly status: string;
  readonly err?: string;
}
