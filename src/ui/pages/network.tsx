import { plural } from '../../checks/framework/finding.ts';
import { isUnknownList } from '../../model/known-list.ts';
import { areListenersKnown, ovnNamesByNetwork } from '../../model/network/index-of-networks.ts';
import { thingOf } from '../../model/things.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { WHOLE } from '../../usage/measures.ts';
import { Link, NoneFound } from '../components/basics.tsx';
import { Chart, Charts, trafficLines } from '../components/chart.tsx';
import { Events } from '../components/events.tsx';
import { Faults } from '../components/findings.tsx';
import { Filter, Heading, Ranges } from '../components/heading.tsx';
import { Paths } from '../components/path.tsx';
import { Table } from '../components/table.tsx';
import { projectNote, type View } from '../context.ts';
import { ovnItems } from '../rack/network-items.ts';
import { virtualRouterItem } from '../rack/router-cards.ts';
import { componentItem, countPorts } from '../rack/switch-cards.ts';
import { containsAll, searchWords } from '../search-words.ts';
import {
  portColumns,
  portRows,
  routerColumn,
  routerColumns,
  routerRows,
  sessionColumns,
  sessionRows,
  switchColumns,
  switchRows,
} from '../tables/devices.tsx';
import { InstancesOf, instanceRows } from '../tables/instances.tsx';
import { ItemTable } from '../tables/items.tsx';
import {
  linkColumns,
  linkRows,
  listenAddressesOf,
  networkColumns,
  networkRows,
  networksOf,
  subnetsOf,
  textOfNetwork,
} from '../tables/network.tsx';
import { Sensors, switchSensorRows } from '../tables/sensors.tsx';
import { instanceUrl } from '../urls.ts';

export const networks: View = (page) => {
  const [rows, routers, switches, links] = [networkRows(page), routerRows(page), switchRows(page), linkRows(page)];
  const words = searchWords(page);
  const sessions = (words.length > 0 ? routers.flatMap(sessionRows) : []).filter(({ peer }) =>
    containsAll([peer.description, peer.hostname, peer.name].join(' '), words),
  );
  const ovn = ovnItems(page.facts, page.app.evaluator.serverMembers);
  const body = (
    <>
      <Heading
        title="Network"
        note={isUnknownList(page.facts, lxdFacts, 'networks') ? 'networks not read' : plural(rows.length, 'network')}
      >
        <Filter hint="Name or address" />
        <Ranges dashboard={{ kind: 'link' }} />
      </Heading>
      <Faults of={({ part }) => part === 'network' || part === 'routing'} />
      {[rows, routers, switches, links, ovn].every(({ length }) => length === 0) && <NoneFound what="networks" />}
      <Charts>
        <Chart title="WAN traffic" lines={trafficLines('wan', WHOLE)} by="network" />
      </Charts>
      <Table title="Networks" rows={rows} columns={networkColumns(page)} textOf={textOfNetwork} />
      <div class="columns">
        <Table id="routers" title="Routers" rows={routers} columns={routerColumns(page)} textOf={({ id }) => id} />
        <Table id="switches" title="Switches" rows={switches} columns={switchColumns(page)} textOf={({ id }) => id} />
      </div>
      <Table id="sessions" title="BGP sessions" rows={sessions} columns={[routerColumn, ...sessionColumns(page)]} />
      <Table
        id="links"
        title={page.onlyServer ? 'Links' : 'Server links'}
        rows={links}
        columns={linkColumns(page)}
        textOf={({ id, link }) => [id, link.role, ...(link.addresses ?? [])].join(' ')}
      />
      <ItemTable id="ovn" title="OVN" items={ovn} />
    </>
  );
  return { title: 'Network', section: 'network', body };
};

export const network: View = (page) => {
  const row = networkRows(page).find(({ id }) => id === `${page.params['project']}/${page.params['name']}`);
  if (!row) return undefined;
  const { gateway, id, network: facts, status } = row;
  const listeners = listenAddressesOf(facts);
  const ovnName = ovnNamesByNetwork(page.facts).get(id);
  const description = [
    facts.kind,
    subnetsOf(facts).join(', '),
    facts.parent && `child of ${facts.parent}`,
    facts.uplink && `uplink ${facts.uplink}`,
    listeners.length > 0 && `listens on ${listeners.slice(0, 6).join(', ')}`,
    !areListenersKnown(facts) && 'forwards and load balancers not read',
    ovnName && `${ovnName} in OVN`,
  ];
  const thing = thingOf('network', facts.project, facts.name);
  const body = (
    <>
      <Heading look={status.look} title={facts.name} note={projectNote(page, facts.project)} facts={description}>
        <Ranges dashboard={gateway ? { kind: 'gateway', variables: { network: gateway.network } } : { kind: 'link' }} />
      </Heading>
      <Faults of={page.states.concerning(thing)} />
      <Events of={thing} />
      <Paths title="Path to the internet" paths={page.states.pathsOf(thing)} />
      <Charts>
        <Chart title="Instance traffic" lines={trafficLines('network', id)} />
      </Charts>
      <InstancesOf that={(instance) => networksOf(page.facts, instance).includes(id)} />
    </>
  );
  return { title: id, section: 'network', body };
};

export const router: View = (page) => {
  const row = routerRows(page).find(({ id }) => id === page.params['name']);
  if (!row) return undefined;
  const { facts, id, status } = row;
  const [namesake, other] = instanceRows(page, ({ name }) => name === id);
  const description = [
    status.word,
    facts.version && `FRR ${facts.version}`,
    facts.daemons?.map(({ name, up }) => (up ? name : `${name} (down)`)).join(', '),
    namesake && !other && ['instance ', <Link to={instanceUrl(namesake.instance)}>{namesake.id}</Link>],
  ];
  const virtualRouters = (facts.vrrp ?? []).map((one) => ({ item: virtualRouterItem(one, id), member: '' }));
  const body = (
    <>
      <Heading look={status.look} title={id} note="router" facts={description}>
        <Ranges dashboard={{ kind: 'router', variables: { router: id } }} />
      </Heading>
      <Faults of={page.states.concerning(row.thing)} />
      <Charts>
        <Chart
          title="Established sessions"
          lines={[['routerSessions', id]]}
          note={facts.peers && `of ${facts.peers.length}`}
        />
        <Chart title="Routes" lines={[['routerRoutes', id]]} />
      </Charts>
      <Table title="BGP sessions" rows={sessionRows(row)} columns={sessionColumns(page)} />
      <ItemTable id="vrrp" title="VRRP" items={virtualRouters} />
    </>
  );
  return { title: id, section: 'network', body };
};

/** The ports with a role that is worth a graph. */
const MAX_PORT_CHARTS = 4;

export const networkSwitch: View = (page) => {
  const row = switchRows(page).find(({ id }) => id === page.params['name']);
  if (!row) return undefined;
  const { facts, id, status } = row;
  const ports = portRows(page, row);
  const components = (facts.components ?? []).filter(({ health }) => health !== 'absent');
  const outer = ports.filter(({ port }) => port.role === 'wan' || port.role === 'uplink').slice(0, MAX_PORT_CHARTS);
  const body = (
    <>
      <Heading
        look={status.look}
        title={id}
        note="switch"
        facts={[status.word, facts.ports && `${countPorts(facts).join(' of ')} ports up`]}
      >
        <Ranges dashboard={{ kind: 'port', variables: { switch: id } }} />
      </Heading>
      <Faults of={page.states.concerning(row.thing)} />
      <Charts>
        {outer.map(({ id: portKey, port }) => (
          <Chart title={port.ifAlias || port.ifName} lines={trafficLines('port', portKey)} />
        ))}
        <Chart title="CPU" lines={[['switchCpu', id]]} />
      </Charts>
      <Table title="Ports" rows={ports} columns={portColumns(page)} />
      <Sensors rows={switchSensorRows(facts)} />
      <ItemTable
        id="components"
        title="Components"
        items={components.map((one) => ({ item: componentItem(one, id), member: '' }))}
      />
    </>
  );
  return { title: id, section: 'network', body };
};
