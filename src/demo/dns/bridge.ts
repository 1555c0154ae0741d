import { homeServer } from '../home-server.ts';
import { networks } from '../rack.ts';
import type { RackState } from '../state.ts';
import type { SimulatedSystem } from '../system.ts';
import { decodeQuestion, encodeReply, TYPE_A } from './message.ts';
import { startDnsServer } from './server.ts';

const NXDOMAIN = 3;

/** Simulates the dnsmasq of the single server's bridge. */
export async function startBridgeDns(state: RackState): Promise<SimulatedSystem> {
  const [{ ipv4 = '', name = '' } = {}] = networks;
  const gatewayName = `_gateway.${state.server}`;
  const gatewayAddress = Buffer.from(ipv4.replace('.0/24', '.1').split('.').map(Number));
  const isSilent = () => !state.isReachable(homeServer.name) || state.faults.deadDnsServers.has(name);
  const reply = (datagram: Buffer) => {
    if (isSilent()) return undefined;
    const question = decodeQuestion(datagram);
    const answer =
      question.name === gatewayName
        ? { code: 0, authoritative: true, record: [TYPE_A, gatewayAddress] as const }
        : { code: NXDOMAIN, authoritative: false };
    return encodeReply(datagram, question, answer);
  };
  const { close, port } = await startDnsServer(reply, isSilent);
  return { config: { resolvers: [{ names: [gatewayName], servers: [{ name, address: '127.0.0.1', port }] }] }, close };
}
