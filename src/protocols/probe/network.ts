import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, isIPv6, type Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import { createResolver } from './resolver.ts';

/** All that a probe does on the network. */
export interface Network {
  /** @param family 0 for both. @returns the preferred address first */
  resolve(host: string, family: 0 | 4 | 6): Promise<readonly string[]>;
  connect(address: string, port: number): Socket;
  /** Whether this host has a route to the address, by a link with a carrier. Sends nothing. */
  canSendTo(address: string): Promise<boolean>;
}

export const systemNetwork: Network = {
  resolve: createResolver(),
  connect: (host, port) => connect({ host, port, noDelay: true }),
  async canSendTo(address) {
    const source = await sourceAddressFor(address);
    return source !== undefined && hasCarrier(source);
  },
};

/** The address of this host from which packets to `address` would leave. Undefined without a route. Sends nothing. */
export async function sourceAddressFor(address: string): Promise<string | undefined> {
  // To connect a UDP socket only selects the route and the source address.
  const socket = createSocket(isIPv6(address) ? 'udp6' : 'udp4');
  try {
    socket.connect(9, address);
    await once(socket, 'connect');
    return socket.address().address;
  } catch {
    return undefined;
  } finally {
    socket.close();
  }
}

/** Node only lists running interfaces. A sandbox without netlink allows no list. */
function hasCarrier(ownAddress: string): boolean {
  try {
    return Object.values(networkInterfaces()).some((list) => list?.some(({ address }) => address === ownAddress));
  } catch {
    return true;
  }
}
