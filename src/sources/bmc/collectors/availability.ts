import { codeOf, describeError } from '../../../engine/errors.ts';
import { counter, gauge, info } from '../../../engine/metric.ts';
import { shortFingerprint } from '../../../protocols/tls/fingerprint.ts';
import type { BmcCollector } from '../target.ts';

const up = gauge('bmc_up', {
  help: '1 if the BMC answered and accepted the login, 0 if not.',
  labels: ['member', 'protocol'],
});
const bmcInfo = info('bmc_info', {
  help: 'Firmware, manufacturer and model of the BMC and its server.',
  labels: ['member', 'protocol', 'manufacturer', 'product', 'board', 'firmware'],
});
const requests = counter('bmc_requests_total', {
  help: 'Datagrams or HTTP requests sent to the BMC.',
  labels: ['member'],
});
const retries = counter('bmc_retries_total', {
  help: 'Requests that were retransmitted after a timeout.',
  labels: ['member'],
});
const sessions = counter('bmc_sessions_total', { help: 'Sessions opened on the BMC.', labels: ['member'] });
const dropped = counter('bmc_dropped_datagrams_total', {
  help: 'Dropped datagrams by reason: malformed, foreign (other session), forged (not authentic), duplicate or late.',
  labels: ['member', 'reason'],
});
const certificateExpiry = gauge('bmc_certificate_expiry_timestamp_seconds', {
  help: 'Expiry of the TLS certificate of the BMC, in seconds since the epoch.',
  labels: ['member', 'kind', 'name', 'fingerprint'],
});

/** Succeeds even if the BMC is down, so that it can set `bmc_up` to 0. The other collectors report the error. */
export const availability: BmcCollector = {
  name: 'availability',
  provesReachable: false,
  help: 'Availability and version of the BMC, and statistics of the connection.',
  metrics: [up, bmcInfo, requests, retries, sessions, dropped, certificateExpiry],
  async collect({ client: { address, bmc, member }, emit, log, signal }) {
    const { protocol } = bmc;
    let reachable = false;
    try {
      const { board = '', firmware = '', manufacturer = '', product = '' } = await bmc.identity(signal);
      emit(bmcInfo, { member, protocol, manufacturer, product, board, firmware }, 1);
      reachable = true;
    } catch (error) {
      if (codeOf(error) === 'closed') throw error;
      log.debug({ code: codeOf(error), reason: describeError(error) }, 'the BMC is down');
    }
    emit(up, { member, protocol }, reachable ? 1 : 0);
    const certificate = reachable ? bmc.certificate?.() : undefined;
    const certificates = certificate
      ? [
          {
            kind: certificate.isPinned ? 'pinned' : 'bmc',
            name: address,
            fingerprint: shortFingerprint(certificate),
            expiresAt: certificate.expiresAt,
          },
        ]
      : [];
    for (const { expiresAt, ...labels } of certificates) emit(certificateExpiry, { member, ...labels }, expiresAt);
    const traffic = bmc.traffic();
    emit(requests, { member }, traffic.requests);
    emit(retries, { member }, traffic.retries);
    emit(sessions, { member }, traffic.sessions);
    for (const [reason, count] of Object.entries(traffic.dropped)) emit(dropped, { member, reason }, count);
    return { member, address, reachable, certificates };
  },
};
