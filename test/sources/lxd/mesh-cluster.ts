import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createReportedCertificates } from '../../../src/demo/lxd/certificates.ts';
import { EventServer } from '../../../src/demo/lxd/events.ts';
import { createMemberServer } from '../../../src/demo/lxd/server.ts';
import { members } from '../../../src/demo/rack.ts';
import { listen, type RunningServer } from '../../../src/demo/server.ts';
import { RackState } from '../../../src/demo/state.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { freePort } from '../../support/free-port.ts';

/** What a client finds at an address. `stranger` is another machine with another certificate. */
export type Reach = 'open' | 'refused' | 'dropped' | 'stranger';

/** An address of a member's API. */
interface Address {
  readonly url: string;
  set(reach: Reach): Promise<void>;
}

export const memberNames = members.map(({ name }) => name);

const serverIdentity = () => createIdentity({ commonName: 'root@a', usage: 'server', hosts: ['a'], curve: 'P-256' });
const [identity, stranger] = [await serverIdentity(), await serverIdentity()];
const reportedCertificates = await createReportedCertificates();
const client = await createIdentity({ commonName: 'rackwatch', usage: 'client', curve: 'P-256' });

/** The LXD of the demo, whose members listen on a mesh, which they list as their address, and on a front network. */
export class MeshCluster {
  readonly state = new RackState(systemClock);
  readonly mesh = new Map<string, Address>();
  readonly front = new Map<string, Address>();
  readonly #events = new EventServer(this.state);
  readonly #listed = new Map<string, string>();
  readonly #running = new Map<number, RunningServer>();

  async start(reach: Reach): Promise<void> {
    for (const member of memberNames) {
      await this.renumber(member, reach);
      this.front.set(member, await this.#addAddress(member, 'open'));
    }
  }

  async renumber(member: string, reach: Reach): Promise<void> {
    await this.mesh.get(member)?.set('refused');
    const address = await this.#addAddress(member, reach);
    this.mesh.set(member, address);
    this.#listed.set(member, address.url);
  }

  /** Writes the client certificate, and returns the configuration keys for it. */
  writeAccess(folder: string) {
    const files = { certificate: join(folder, 'client.crt'), key_file: join(folder, 'client.key') };
    writeFileSync(files.certificate, client.certificate);
    writeFileSync(files.key_file, client.key, { mode: 0o600 });
    return { ...files, server_fingerprint: identity.fingerprint };
  }

  async close(): Promise<void> {
    await Promise.all([...this.#running.values()].map((server) => server.close()));
  }

  async #addAddress(member: string, initialReach: Reach): Promise<Address> {
    const port = await freePort();
    const common = {
      member,
      reportedCertificates,
      state: this.state,
      events: this.#events,
      addresses: this.#listed,
      eventWaitMs: 10_000,
    };
    const set = async (reach: Reach) => {
      await this.#running.get(port)?.close();
      this.#running.delete(port);
      if (reach === 'refused') return;
      const options = { ...common, identity: reach === 'stranger' ? stranger : identity, trusted: client.fingerprint };
      const isSilent = () => reach === 'dropped' || !this.state.isReachable(member);
      this.#running.set(port, await listen(createMemberServer(options), port, isSilent));
    };
    await set(initialReach);
    return { url: `https://127.0.0.1:${port}`, set };
  }
}
