/** Facts about the network devices of a member. Only member targets have them. */
export interface HostNetworkFacts {
  /** The links that the configuration selects. */
  readonly links: readonly LinkFacts[];
  /** Bonds below these links that are not selected themselves, with the role of the first link above them. */
  readonly lowerBonds: readonly LinkFacts[];
  /** Names of all ports, bonds, VLANs and networks. */
  readonly devices: readonly string[];
  /** The parents of the physical networks that OVN networks can use as their uplink. Their role is empty. */
  readonly uplinks: readonly UplinkLinkFacts[];
  /** Managed networks that the member could not start. */
  readonly failedNetworks: readonly { readonly member: string; readonly project: string; readonly name: string }[];
  /** The Linux bridges that running instances use. */
  readonly bridges: readonly BridgeFacts[];
  /** `PROJECT/NAME` of the networks with external interfaces on this member. The list of a cluster omits that key. */
  readonly extendedNetworks: readonly string[];
}

export interface BridgeFacts {
  readonly member: string;
  readonly name: string;
  /** The host's ends of the interfaces of instances that should be its ports, and are not. */
  readonly missingPorts: readonly string[];
  /** Its own global addresses, without prefix lengths. */
  readonly addresses?: readonly string[];
}

export interface LinkFacts {
  readonly member: string;
  readonly device: string;
  readonly role: string;
  /** Whether the link has a path to a cable with a carrier; undefined if unknown. */
  readonly up: boolean | undefined;
  /** Global addresses with prefix length: `10.0.0.11/24`; absent if there are none. */
  readonly addresses?: readonly string[];
  /** Physical ports: those below a bridge, VLAN or bond, or else the device itself. */
  readonly ports: readonly HostPortFacts[];
  /** All devices below the link, down to its ports. */
  readonly lowerDevices?: readonly string[];
  /** For a Linux bridge: the bridge of Open vSwitch that the server has connected to it, such as `incusovn1`. */
  readonly ovnBridge?: string;
  /** Set for a device without hardware, such as a veth or a tunnel. `up` is then only its administrative state. */
  readonly isVirtual?: true;
  /** Number of ports in the bond. */
  readonly bondLegs?: number;
  /** Absent if the carrier of a port is unknown. */
  readonly bondLegsUp?: number;
}

export interface UplinkLinkFacts extends LinkFacts {
  /** Name of the physical network. */
  readonly network: string;
}

export interface HostPortFacts {
  readonly device: string;
  /** Whether the port has a carrier; undefined if unknown. */
  readonly up: boolean | undefined;
  /** Not unique: ports of a bond can have the same address. */
  readonly hwaddr?: string;
}

/** True if one state is true, false if all are false, and otherwise undefined. */
export const anyUp = (states: readonly (boolean | undefined)[]): boolean | undefined =>
  states.includes(true) || (states.includes(undefined) ? undefined : false);

/** Undefined if the carrier of a port is unknown. */
export const countUp = (ports: readonly HostPortFacts[]): number | undefined =>
  ports.some(({ up }) => up === undefined) ? undefined : ports.filter(({ up }) => up).length;

export const isDownWithLinkAbove = (bond: LinkFacts, links: readonly LinkFacts[]): boolean =>
  bond.up === false &&
  links.some(
    ({ lowerDevices, member, up }) => up === false && member === bond.member && lowerDevices?.includes(bond.device),
  );
