import { type DemoInstance, instances } from '../rack.ts';
import type { RackState } from '../state.ts';
import type { SimulatedSystem } from '../system.ts';
import { decodeQuestion, encodeReply, type Question, soaData, TYPE_A, TYPE_SOA } from './message.ts';
import { startDnsServer } from './server.ts';
import { zoneSerial, zones } from './zones.ts';

const resolvableHost = 'www.example.net';
const bogusHost = 'bogus.example.net';
const SERVFAIL = 2;
const NXDOMAIN = 3;

const dnsInstances = instances.filter(({ name }) => /^dns\d$/.test(name));

/** Simulates NSD and unbound in the instances dns1 to dns3. Each has its own port; a further port simulates anycast. */
export async function startDns(state: RackState): Promise<SimulatedSystem> {
  const areAllSilent = () => dnsInstances.every((instance) => state.isSilent(instance));
  const anycast = await startDnsServer((datagram) => answerAnycast(state, datagram), areAllSilent);
  const unicast = await Promise.all(
    dnsInstances.map((instance) =>
      startDnsServer(
        (datagram) => answer(state, instance, datagram),
        () => state.isSilent(instance),
      ),
    ),
  );
  const servers = dnsInstances.map(({ home: member, name, project }, index) => {
    return { name, project, member, address: '127.0.0.1', port: unicast[index]?.port };
  });
  return {
    config: {
      authoritative: { zones, servers, anycast: ['127.0.0.1'], port: anycast.port },
      resolvers: { names: [resolvableHost], bogus_names: [bogusHost], servers },
    },
    close: async () => void (await Promise.all([anycast, ...unicast].map((server) => server.close()))),
  };
}

const isServing = (state: RackState, instance: DemoInstance): boolean =>
  state.isRunning(instance) && !state.faults.deadDnsServers.has(instance.key);

function answer(state: RackState, instance: DemoInstance, datagram: Buffer): Buffer | undefined {
  if (!isServing(state, instance)) return undefined;
  const question = decodeQuestion(datagram);
  return encodeReply(datagram, question, {
    ...lookUp(state, instance, question),
    nsid: `${instance.name}.example.net`,
  });
}

function lookUp(state: RackState, { key }: DemoInstance, { name }: Question) {
  if (zones.includes(name)) {
    if (state.faults.expiredZones.has(key)) return { code: SERVFAIL, authoritative: false };
    return { code: 0, authoritative: true, record: [TYPE_SOA, soaData(zoneSerial(state, key))] as const };
  }
  if (name === resolvableHost)
    return { code: 0, authoritative: false, record: [TYPE_A, Buffer.from([203, 0, 113, 80])] as const };
  const isNxdomain = name.endsWith(`.${resolvableHost}`) && !state.faults.cutOffResolvers.has(key);
  return { code: isNxdomain ? NXDOMAIN : SERVFAIL, authoritative: false };
}

/** The first running server responds, as if it were the nearest. */
function answerAnycast(state: RackState, datagram: Buffer): Buffer | undefined {
  const nearest = dnsInstances.find((instance) => isServing(state, instance));
  if (!nearest) return undefined;
  const [foreignNsid] = state.faults.foreignDnsServers;
  const question = decodeQuestion(datagram);
  const nsid = foreignNsid ?? `${nearest.name}.example.net`;
  return encodeReply(datagram, question, { ...lookUp(state, nearest, question), nsid });
}
