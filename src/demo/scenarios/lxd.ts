import { HOUR_MS } from '../../engine/units.ts';
import { type DemoInstance, instances } from '../rack.ts';
import type { Scenario } from '../scenario.ts';
import type { DemoWarning } from '../state.ts';
import { addToSet, faultScenario, forEach, setInMap } from './fault.ts';

const findInstance = (key: string): DemoInstance => instances.find((instance) => instance.key === key) as DemoInstance;

export const stopInstanceScenario = (name: string, help: string, key: string): Scenario => {
  const instance = findInstance(key);
  const shownName = key.replace('default/', '');
  return faultScenario(
    name,
    help,
    [(state) => state.stop(instance, { hasCrashed: true }), (state) => state.start(instance)],
    `${shownName} stops`,
    `${shownName} starts`,
  );
};

const cutLinks = (member: string, ...ports: readonly string[]) =>
  forEach(
    ports,
    (state, port) => state.cutLink(member, port),
    (state, port) => state.restoreLink(member, port),
  );

const missingSource = 'Failed start validation for device "data": Missing source path "/srv/data" for disk "data"';
const photosInstance = findInstance('home/photos');
const poolWarning: DemoWarning = {
  type: 'Storage pool unavailable',
  severity: 'high',
  message: 'Failed mounting storage pool "local"',
  member: 'abydos',
};

export const lxdScenarios: readonly Scenario[] = [
  stopInstanceScenario('instance-down', 'An instance that should run stops.', 'infra/mail'),
  stopInstanceScenario('backend-down', 'A backend of a load balancer stops.', 'web/cdn1'),
  faultScenario(
    'instance-stranded',
    'An instance has not returned after an evacuation.',
    [
      (state) => state.strand(photosInstance, photosInstance.home === 'abydos' ? 'orilla' : 'abydos'),
      (state) => state.bringHome(photosInstance),
    ],
    'home/photos stays on another member',
    'home/photos is moved home',
  ),
  stopInstanceScenario('instance-ends', 'An instance without autostart stops by itself.', 'games/minecraft'),
  faultScenario(
    'start-fails',
    'An instance without autostart fails to start after its backup.',
    forEach(
      [findInstance('games/minecraft')],
      (state, instance) => {
        state.faults.startErrors.set(instance.key, missingSource);
        state.stop(instance);
      },
      (state, instance) => {
        state.faults.startErrors.delete(instance.key);
        state.start(instance);
      },
    ),
    'games/minecraft stops for its backup, and fails to start',
    'games/minecraft starts',
  ),
  faultScenario(
    'snapshots-fail',
    'The scheduled snapshots of a volume fail.',
    addToSet((state) => state.faults.failedSnapshots, 'db/mariadb-data'),
    'the volume mariadb-data has had no snapshot for three days',
    'the volume mariadb-data has new snapshots',
  ),
  faultScenario(
    'series-forged',
    'The name of a NIC inside an instance contains a forged series that would mute alerts.',
    addToSet((state) => state.faults.labelInjections, 'ci/runner1'),
    'the name of a NIC of ci/runner1 contains a newline and a forged series',
    'the NIC of ci/runner1 has a normal name',
  ),
  faultScenario(
    'clock-off',
    'The clock of langara is not synchronised.',
    setInMap((state) => state.faults.clockOffsets, 'langara', 8000),
    'the clock of langara is 8 s ahead',
    'the clock of langara is synchronised',
  ),
  faultScenario(
    'versions-differ',
    'A member runs an older kernel than the others.',
    addToSet((state) => state.faults.oldKernels, 'orilla'),
    'orilla runs an older kernel',
    'orilla runs the same kernel as the others',
  ),
  faultScenario(
    'disk-fills',
    'The disk of an instance fills up.',
    setInMap((state) => state.faults.fullDisks, 'ci/runner1', 0.95),
    'the disk of ci/runner1 is 95 % full',
    'the disk of ci/runner1 has free space again',
  ),
  faultScenario(
    'out-of-memory',
    'The kernel kills processes of an instance that is out of memory.',
    setInMap((state) => state.faults.oomKills, 'ci/runner1', 3),
    'ci/runner1 runs out of memory',
    'ci/runner1 is restarted with more memory',
  ),
  faultScenario(
    'quota-near',
    'A project has reached its limit of instances.',
    setInMap((state) => state.faults.instanceLimits, 'games', 3),
    'the project games has reached its limit of three instances',
    'the limit of the project games is four instances',
  ),
  faultScenario(
    'member-blocked',
    'orilla has not been upgraded with the other members.',
    addToSet((state) => state.faults.blockedMembers, 'orilla'),
    'orilla is blocked',
    'orilla is online',
  ),
  faultScenario(
    'memory-full',
    'The memory of langara is full.',
    setInMap((state) => state.faults.hostMemoryRatios, 'langara', 0.97),
    '97 % of the memory of langara is in use',
    'langara has free memory again',
  ),
  faultScenario(
    'local-pool-full',
    'The local storage pool of abydos is full.',
    setInMap((state) => state.faults.localPoolRatios, 'abydos', 0.98),
    'the local pool of abydos is 98 % full',
    'the local pool of abydos has free space again',
  ),
  faultScenario(
    'certificate-ends',
    'The certificates of the cluster and of a client expire within days.',
    addToSet((state) => state.faults.expiringCertificates, 'cluster', 'deploy'),
    'the certificates of the cluster and of the client "deploy" expire in five days',
    'the cluster and the client "deploy" have new certificates',
  ),
  faultScenario(
    'agent-gone',
    'The agent in a virtual machine stops.',
    addToSet((state) => state.faults.silentAgents, 'lab/vm-win'),
    'the agent in lab/vm-win does not answer',
    'the agent in lab/vm-win answers',
  ),
  faultScenario(
    'network-fails',
    'langara cannot start a network.',
    addToSet((state) => state.faults.failedNetworks, 'langara/web/cdn'),
    'the network cdn is not started',
    'the network cdn is started',
  ),
  faultScenario(
    'peer-deleted',
    'The peering between two networks is deleted on one side.',
    addToSet((state) => state.faults.deletedPeers, 'home/home'),
    'the peering of the network home with chat is broken',
    'the peering of the network home with chat works again',
  ),
  faultScenario(
    'operation-hangs',
    'The deletion of an instance has hung for hours.',
    [
      ({ clock, faults }) => faults.stuckDeletions.set('lab/sandbox', clock.now() - 8 * HOUR_MS),
      ({ faults }) => faults.stuckDeletions.delete('lab/sandbox'),
    ],
    'the deletion of lab/sandbox has hung since this morning',
    'the deletion of lab/sandbox is cancelled',
  ),
  faultScenario(
    'images-old',
    'LXD has not found newer images for two months.',
    setInMap((state) => state.faults.imageAges, 'default', 60),
    'the images of the project default are two months old',
    'the images of the project default are updated',
  ),
  faultScenario(
    'local-pool-fails',
    'The local storage pool of orilla cannot be read.',
    addToSet((state) => state.faults.failedPools, 'orilla'),
    'the local pool of orilla fails',
    'the local pool of orilla is imported again',
  ),
  faultScenario(
    'lxd-warns',
    'LXD warns that a storage pool of abydos cannot be used.',
    [(state) => state.addWarning(poolWarning), (state) => state.warnings.clear()],
    'LXD has a warning about abydos',
    'the warning is resolved',
  ),
  faultScenario(
    'link-lost',
    'A leg of a bond loses its carrier.',
    cutLinks('abydos', 'enp3s0f0'),
    'a mesh port of abydos loses its carrier',
    'the mesh port of abydos has carrier again',
  ),
  faultScenario(
    'mesh-lost',
    'Both legs of a mesh bond lose their carrier.',
    cutLinks('orilla', 'enp3s0f1', 'enp5s0f1'),
    'bond-mesh02 of orilla loses its carrier',
    'bond-mesh02 of orilla has carrier again',
  ),
  faultScenario(
    'switch-leg-lost',
    'One of two cables to the switch is unplugged.',
    cutLinks('abydos', 'eno1'),
    'eno1 of abydos loses its carrier',
    'eno1 of abydos has carrier again',
  ),
  faultScenario(
    'switch-lost',
    'Both cables of langara to the switch are unplugged.',
    cutLinks('langara', 'eno1', 'eno2'),
    'bond-sw01 of langara loses its carrier',
    'bond-sw01 of langara has carrier again',
  ),
  faultScenario(
    'link-busy',
    'A data transfer saturates a mesh bond of abydos.',
    forEach(
      ['abydos/enp3s0f1', 'abydos/enp5s0f1'],
      ({ clock, saturatedPeriods }, port) => saturatedPeriods.begin(port, clock.now()),
      ({ clock, saturatedPeriods }, port) => saturatedPeriods.end(port, clock.now()),
    ),
    'bond-mesh02 of abydos is saturated',
    'the transfer on bond-mesh02 of abydos has finished',
  ),
];
