import { type Finding, plural } from '../../checks/framework/finding.ts';
import { instanceName, knownInstances } from '../../model/instances/index-of-instances.ts';
import { lacksAgent, usableMemory } from '../../model/instances/machines.ts';
import { listCopies } from '../../model/instances/upkeep.ts';
import { pathsToDisks } from '../../model/network/paths/to-disks.ts';
import { pathsToInternet } from '../../model/network/paths/to-internet.ts';
import { listVolumes } from '../../model/storage/volumes.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { listOutlooks } from '../../report/spaces.ts';
import { describeOutlook } from '../../report/words.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { formatCount, formatDuration, formatValue } from '../../usage/format.ts';
import { countInstances } from '../../verdict/incidents/states/counts.ts';
import { scopeOfInstance, scopeOfProject, scopeOfServer } from '../../verdict/silences/planned-work/work.ts';
import { describeCounts } from '../../verdict/text/headline.ts';
import { DormantAcceptances } from '../components/acceptances.tsx';
import { Alerts } from '../components/alerts.tsx';
import { Empty, Link, NoneFound } from '../components/basics.tsx';
import { Chart, Charts, diskLines, trafficLines } from '../components/chart.tsx';
import { Events } from '../components/events.tsx';
import { Faults } from '../components/findings.tsx';
import { Filter, Heading, Ranges } from '../components/heading.tsx';
import { InstanceTabs } from '../components/instance-tabs.tsx';
import { Paths } from '../components/path.tsx';
import { PlannedWork, PlanWork } from '../components/planned-work.tsx';
import { type Column, Table } from '../components/table.tsx';
import { Uptime, uptimeColumns } from '../components/uptime.tsx';
import { lastSeen, type Page, projectNote, rangeOf, serverNote, type View } from '../context.ts';
import { searchWords } from '../search-words.ts';
import { copyColumns, describeCopiesOf } from '../tables/copies.tsx';
import { Exceptions } from '../tables/exceptions.tsx';
import {
  addressesOfInstance,
  hasWords,
  type InstanceRow,
  instanceColumns,
  instanceRows,
  instanceStatus,
  isStoppedMachine,
  listInstances,
} from '../tables/instances.tsx';
import { programRows, serviceColumns } from '../tables/services.tsx';
import { InstanceDisks } from '../tables/spaces.tsx';
import { urlOf } from '../urls.ts';
import { usage } from './usage.tsx';

function upkeepColumns(page: Page, rows: readonly InstanceRow[]): readonly Column<InstanceRow>[] {
  const { name, state } = instanceColumns(page);
  const copies = new Map(listCopies(page.facts, page.atMs).map((one) => [one.id, one]));
  const { backup, snapshot } = copyColumns<InstanceRow>(page, ({ id }) => copies.get(id));
  const { days, percent } = uptimeColumns(page, rows, ({ id }) => ({ kind: 'instance', name: id }));
  return [name, state, { ...days, isExtra: true }, percent, snapshot, { ...backup, isExtra: true }];
}

export const instances: View = (page) => {
  const show = page.query.get('show');
  if (show === 'usage' || (show !== 'uptime' && rangeOf(page) !== 'hour')) return usage(page);
  const all = listInstances(page);
  const [projects, members] = [new Set<string>(), new Set<string>()];
  for (const instance of all) {
    projects.add(instance.project);
    members.add(instance.member);
  }
  const [project, member] = [page.query.get('project'), page.query.get('server')];
  const [words, showsUptime] = [searchWords(page), show === 'uptime'];
  const rows = instanceRows(
    page,
    (one) => (!project || one.project === project) && (!member || one.member === member) && hasWords(one, words),
  );
  const selections = [
    { name: 'project', all: 'All projects', values: [...projects].sort() },
    { name: 'server', all: 'All servers', values: [...members].sort() },
  ];
  const total = formatCount(all.length);
  const count = lastSeen(page, 'instances')
    ? `${total} last known`
    : describeCounts(countInstances(all, page.states), formatCount);
  const body = (
    <>
      <Heading title="Instances" note={all.length === 0 ? undefined : count}>
        <Filter hint="Name or address" selections={selections.filter(({ values }) => values.length > 1)} />
        <InstanceTabs current={showsUptime ? 'uptime' : 'now'} />
        {project && projects.has(project) && <PlanWork on={scopeOfProject(project)} />}
      </Heading>
      {project && <PlannedWork of={[scopeOfProject(project)]} />}
      <Faults
        of={({ affectsAll = false, cause, part, silence, subject }) =>
          affectsAll ||
          silence !== undefined ||
          (part === 'instances' && subject.kind !== 'instance' && cause?.check !== 'ClusterSilent')
        }
      />
      {rows.length === 0 &&
        (all.length === 0 ? <NoneFound what="instances" /> : <Empty>Nothing matches the filter.</Empty>)}
      <Table
        title="Instances"
        hidesTitle
        rows={rows}
        columns={showsUptime ? upkeepColumns(page, rows) : Object.values(instanceColumns(page))}
      />
    </>
  );
  return { title: 'Instances', section: 'instances', body };
};

function describeInstance(page: Page, instance: InstanceFacts) {
  const { evacuateOrigin, kind, lastUsedAt, member } = instance;
  const id = instanceName(instance);
  const [used, size] = [page.usage.now('instanceDiskUsed', id), page.usage.now('instanceDiskSize', id)];
  const [outlook] = listOutlooks(
    page.records.archive,
    listVolumes(page.facts).filter((one) => one.id === id),
    page.atMs,
  );
  const copies = listCopies(page.facts, page.atMs).find((one) => one.id === id);
  const { word } = instanceStatus(page, instance);
  const macAddresses = instance.nics.flatMap(({ hwaddr }) => hwaddr ?? []);
  const uptime = word === 'running' && lastUsedAt ? ` for ${formatDuration(page.atMs - 1000 * lastUsedAt)}` : '';
  return [
    kind && (kind === 'container' ? 'Container' : 'Virtual machine'),
    [word, uptime, serverNote(page, member) && [' on ', <Link to={urlOf('servers', member)}>{member}</Link>]],
    evacuateOrigin !== undefined && evacuateOrigin !== member && `evacuated from ${evacuateOrigin}`,
    addressesOfInstance(instance).slice(0, 4).join(', '),
    macAddresses.length > 0 && `MAC ${macAddresses.slice(0, 4).join(', ')}`,
    used !== undefined &&
      `disk ${isStoppedMachine(instance) ? 'at most ' : ''}${formatValue('bytes', used)}${size === undefined ? '' : ` of ${formatValue('bytes', size)}`}${outlook?.forecast ? `, ${describeOutlook(outlook, page.atMs)}` : ''}`,
    ...(copies ? describeCopiesOf(copies, page.atMs) : []),
  ];
}

function instanceCharts({ facts, usage: values }: Page, instance: InstanceFacts) {
  const { cpuLimit } = instance;
  const memoryLimitBytes = usableMemory(facts, instance);
  const id = instanceName(instance);
  return (
    <Charts>
      <Chart
        title="CPU"
        lines={[['instanceCpu', id]]}
        limit={cpuLimit}
        note={cpuLimit ? `of ${plural(Number(cpuLimit.toPrecision(3)), 'core')}` : 'cores'}
      />
      <Chart
        title="Memory"
        lines={[['instanceMemory', id]]}
        limit={memoryLimitBytes}
        note={memoryLimitBytes ? `of ${formatValue('bytes', memoryLimitBytes)}` : undefined}
      />
      <Chart title="Network" lines={trafficLines('instance', id)} />
      <Chart title="Disk" lines={diskLines(id)} />
      <Chart title="Disk latency" lines={[['instanceLatency', id]]} />
      <Chart title="Root disk" lines={[['volumeUsed', id]]} limit={values.now('instanceDiskSize', id)} />
    </Charts>
  );
}

export const instance: View = (page) => {
  const { facts, params } = page;
  const found = listInstances(page).find(
    ({ name, project }) => name === params['name'] && project === params['project'],
  );
  if (!found) return undefined;
  const { name, project } = found;
  const isOwn = page.states.concerning(instanceThing(found));
  const isOfProgram = ({ subject: { keys, kind } }: Finding) =>
    (kind === 'program' || kind === 'dns') && keys[1] === project && keys[2] === name;
  const isExpired = !knownInstances(facts);
  const faults = page.states.pathFaults;
  const programs = programRows(page).filter(({ service }) => service.name === name && service.project === project);
  const body = (
    <>
      <Heading
        look={instanceStatus(page, found).look}
        title={name}
        note={projectNote(page, project)}
        facts={describeInstance(page, found)}
      >
        <Ranges dashboard={{ kind: 'instance', variables: { project, name } }} />
        <PlanWork on={scopeOfInstance(found)} />
      </Heading>
      <PlannedWork of={[scopeOfInstance(found), scopeOfProject(found.project), scopeOfServer(found.member)]} />
      <DormantAcceptances thing={scopeOfInstance(found).thing} />
      <Faults of={(finding) => isOwn(finding) || isOfProgram(finding) || finding.silence !== undefined} />
      <Alerts labels={{ project, name }} />
      {lacksAgent(facts, instanceName(found)) && (
        <Empty>
          No agent is responding in this virtual machine. Install and start the LXD or Incus agent to see its CPU,
          memory and file systems.
        </Empty>
      )}
      <Exceptions of={found} />
      <Events of={instanceThing(found)} />
      <Paths title="Path to the internet" paths={isExpired ? [] : pathsToInternet(facts, found, faults)} />
      <Paths title="Path to the disks" paths={isExpired ? [] : pathsToDisks(facts, found, faults)} />
      <InstanceDisks of={instanceName(found)} />
      <Uptime of={{ kind: 'instance', name: instanceName(found) }} />
      {instanceCharts(page, found)}
      <Table id="programs" title="Programs" rows={programs} columns={serviceColumns(page)} />
    </>
  );
  return { title: instanceName(found), section: 'instances', body };
};
