import { firstLine } from '../../../config/yaml-file.ts';
import { codeOf, describeError } from '../../../engine/errors.ts';
import { gauge } from '../../../engine/metric.ts';
import type { Afi } from '../../../protocols/vty/commands.ts';
import { afis, showForwarding } from '../../../protocols/vty/commands.ts';
import type { FrrForwarding } from '../facts.ts';
import type { FrrCollector } from '../router/client.ts';

const enabled = gauge('frr_forwarding_enabled', {
  labels: ['router', 'afi'],
  help: '1 if the kernel of the router forwards packets of the address family, 0 if not.',
});

export const forwarding: FrrCollector = {
  name: 'forwarding',
  help: 'Whether the kernel forwards IPv4 and IPv6, according to zebra.',
  metrics: [enabled],
  provesReachable: false,
  async collect({ client: { name, router }, signal, emit, reportUnread }) {
    if (!(await router.isEnabled('zebra', signal))) return undefined;
    const read = async (afi: Afi): Promise<FrrForwarding> => {
      const text = await router.readText(showForwarding(afi), signal).then(firstLine, async (error: unknown) => {
        // sshd blocks an address after a few failed logins, so this must not cause another one.
        if (['auth', 'tls'].includes(codeOf(error))) throw error;
        // A missing zebra or a refused command is no failure while the router answers.
        if (!(await router.isReachable(signal))) throw error;
        return describeError(error);
      });
      const state = /^ip(?:v6)? forwarding is (on|off)$/i.exec(text)?.[1];
      if (state) emit(enabled, { router: name, afi }, Number(state === 'on'));
      else reportUnread(afi, []);
      return { afi, isOn: state ? state === 'on' : undefined, text };
    };
    return { forwarding: await Promise.all(afis.map(read)) };
  },
};
