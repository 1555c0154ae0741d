import { createIdentity } from '../../self-signed.ts';
import { isStandalone } from '../rack.ts';
import type { ApiRequest, ReportedCertificates } from './request.ts';

const CLIENTS = ['rackwatch', 'deploy'];

export async function createReportedCertificates(): Promise<ReportedCertificates> {
  const create = (commonName: string, period = {}) =>
    createIdentity({ commonName, usage: 'client', curve: 'P-256', ...period });
  const soon = { ageDays: 3645, validDays: 5 };
  const clients = [];
  for (const name of CLIENTS) clients.push({ name, valid: await create(name), expiring: await create(name, soon) });
  return { clients, expiringCluster: await create('cluster', soon) };
}

/** `GET /1.0/certificates?recursion=1` */
export const listCertificates = ({ reportedCertificates, state }: ApiRequest) =>
  reportedCertificates.clients.map(({ expiring, name, valid }) => {
    const { certificate, fingerprint } = state.faults.expiringCertificates.has(name) ? expiring : valid;
    const isRestricted = name === 'deploy' && !isStandalone;
    const projects = isRestricted ? ['web'] : [];
    return { name, type: 'client', restricted: isRestricted, projects, certificate, fingerprint };
  });
