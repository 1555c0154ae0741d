import { expect, test } from 'vitest';
import { until } from '../../support/labs/lab.ts';
import { ask, lxc } from '../../support/labs/lxd.ts';
import { type Host, nbctl, sbctl, vsctl } from '../../support/labs/ovn.ts';
import type { Page } from '../../support/labs/page.ts';
import { rackRouters, untilAnnounced, uplinkAddresses } from '../../support/labs/rack.ts';
import type { Rackwatch } from '../../support/labs/rackwatch.ts';

const route = '10.20.9.53/32';
const instance = { project: 'default', name: 'a1' };

/** State on all routers, according to one member. */
const announced = { expected: [1], missing: [0, 0, 0], origins: [1], received: [1, 1, 1], unexpected: 0 };

/**
 * Tests that route and port follow an instance that moves. The instance, its move by LXD, the BGP sessions of the
 * members with three FRR routers, the OVN databases, northd and two hypervisors with ovn-controller are real.
 * The kernel has no Open vSwitch, so LXD cannot create OVN networks. The test does this instead: it creates the port in
 * the northbound database with LXD's name and the instance's `volatile.uuid`, and adds the interface on the hypervisor
 * of its member.
 */
export function testMovedInstance(rackwatch: () => Rackwatch): void {
  let port: string;

  test('an instance has a route and a port', async () => {
    const { config } = await ask<{ config: Record<string, string> }>('m1', '/1.0/instances/a1');
    port = `lxd-net2-instance-${config['volatile.uuid']}-eth0`;
    await lxc('m1', 'config', 'device', 'override', 'a1', 'eth0', `ipv4.routes.external=${route}`);
    await createPort(port);
    await connectPort(port, 1);
    await untilAnnounced(route, [uplinkAddresses.m1]);
    const page = await rackwatch().scrape();
    expect(auditOf(page)).toEqual(announced);
    expect(bindingsOf(page)).toEqual({ m1: 0 });
    expect(page.labelValues('rackwatch_instance_placement_info', 'member', instance)).toEqual(['m1']);
    // The database uses the name lxd-net2. The port contains the name in LXD.
    expect(page.value('ovn_network_info', { network: 'lxd-net2', lxd_network: 'lxdbr8', project: 'default' })).toBe(1);
  });

  test('the instance is stopped, and its route is withdrawn', async () => {
    await lxc('m1', 'stop', '--force', 'a1');
    await untilAnnounced(route, []);
    expect(auditOf(await rackwatch().scrape())).toEqual({
      expected: [],
      missing: [],
      origins: [],
      received: [],
      unexpected: 0,
    });
  });

  test('the instance runs on another member: its route has moved, its port has not', async () => {
    await lxc('m1', 'move', 'a1', '--target', 'm2');
    await lxc('m1', 'start', 'a1');
    await untilAnnounced(route, [uplinkAddresses.m2]);
    const page = await rackwatch().scrape();
    expect(auditOf(page)).toEqual(announced);
    expect(page.labelValues('rackwatch_instance_placement_info', 'member', instance)).toEqual(['m2']);
    expect(bindingsOf(page)).toEqual({ m1: 1 });
  });

  test('the port of the instance moves', async () => {
    await vsctl(1, 'del-port', 'br-int', 'moved');
    await connectPort(port, 2);
    expect(bindingsOf(await rackwatch().scrape())).toEqual({ m2: 0 });
  });
}

/** Creates a port in the format of LXD. */
const createPort = (port: string): Promise<string> => {
  const names = ['external_ids:lxd_switch=lxd-net2-ls-int', 'external_ids:lxd_location=m1'];
  const create = ['lsp-add', 'lxd-net2-ls-int', port, '--', 'lsp-set-addresses', port, '00:16:3e:02:99:01 10.2.0.99'];
  return nbctl(...create, '--', 'set', 'logical_switch_port', port, ...names);
};

/** Adds the interface as LXD does when an instance starts, and waits until the hypervisor has bound the port. */
async function connectPort(port: string, host: Host): Promise<void> {
  await nbctl('set', 'logical_switch_port', port, `external_ids:lxd_location=m${host}`);
  const addInterface = ['add-port', 'br-int', 'moved', '--', 'set', 'interface', 'moved', 'type=internal'];
  await vsctl(host, ...addInterface, `external_ids:iface-id=${port}`);
  const format = ['--bare', '--no-headings'];
  const chassis = await sbctl(...format, '--columns=_uuid', 'find', 'chassis', `hostname=lab-h${host}`);
  const boundTo = () => sbctl(...format, '--columns=chassis', 'find', 'port_binding', `logical_port=${port}`);
  await until(async () => (await boundTo()).trim() === chassis.trim(), { what: `${port} is bound on lab-h${host}` });
}

/** Audit results of the route on all routers, and unexpected routes. */
const auditOf = (page: Page) => ({
  expected: page.find('rackwatch_route_expected', { prefix: route }).map(({ value }) => value),
  missing: valuesOf(page, 'missing'),
  origins: page.find('rackwatch_route_origins', { prefix: route }).map(({ value }) => value),
  received: valuesOf(page, 'received'),
  unexpected: page.find('rackwatch_route_unexpected').length,
});

const valuesOf = (page: Page, kind: string) =>
  rackRouters.flatMap((router) =>
    page.find(`rackwatch_route_${kind}`, { prefix: route, router }).map(({ value }) => value),
  );

/** Member on which the port is bound, and whether it is misplaced. */
const bindingsOf = (page: Page) =>
  Object.fromEntries(
    page
      .find('ovn_port_location_mismatch', { ...instance, device: 'eth0', network: 'lxdbr8' })
      .map(({ labels, value }) => [labels.member, value]),
  );
