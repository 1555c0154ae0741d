// Starts COUNT simulated BMCs on loopback with changing readings. Prints their ports as JSON, and the number of open
// sessions after each line of stdin. Exits at the end of stdin. With `mixed` as second argument, 10 % do not answer, 5
// % answer after half a second, and 5 % answer with garbage.

import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { createBoard } from '../../dist/demo/bmc/board.js';
import { createCommands } from '../../dist/demo/bmc/commands.js';
import { RmcpServer } from '../../dist/demo/bmc/rmcp-server.js';

const SENSOR = 0x04;
const GET_READING = 0x2d;

/** Commands of a board with readings that vary by 2 %. */
function createVaryingCommands(board) {
  const run = createCommands(board);
  const analogSensors = board.sensors.filter(({ scale, value }) => scale && value !== undefined);
  const nominalReadings = new Map(analogSensors.map((sensor) => [sensor.number, { sensor, value: sensor.value }]));
  return (netFn, command, data, privilege) => {
    const nominal = netFn === SENSOR && command === GET_READING ? nominalReadings.get(data[0]) : undefined;
    if (nominal) nominal.sensor.value = nominal.value * (0.98 + 0.04 * Math.random());
    return run(netFn, command, data, privilege);
  };
}

const isMixed = process.argv[3] === 'mixed';
const SLOW_MS = 500;
/** Behaviour of the board with this index. */
const behaviourOf = (i) =>
  !isMixed ? 'well' : i % 10 === 0 ? 'silent' : i % 20 === 1 ? 'slow' : i % 20 === 2 ? 'garbage' : 'well';

const ports = [];
const servers = [];
for (let i = 0; i < Number(process.argv[2]); i++) {
  const server = new RmcpServer({
    users: [{ name: 'monitor', password: 'bench', privilege: 2 }],
    run: createVaryingCommands(createBoard(`bmc${i}`)),
    guid: Buffer.alloc(16, i),
    algorithms: [3],
  });
  servers.push(server);
  const socket = createSocket('udp4');
  const behaviour = behaviourOf(i);
  socket.on('message', (datagram, { address, port }) => {
    if (behaviour === 'silent') return;
    const answer = behaviour === 'garbage' ? randomBytes(64) : server.answer(datagram);
    if (!answer) return;
    if (behaviour === 'slow') setTimeout(() => socket.send(answer, port, address), SLOW_MS);
    else socket.send(answer, port, address);
  });
  socket.bind(0, '127.0.0.1');
  await once(socket, 'listening');
  ports.push(socket.address().port);
}
process.stdout.write(`${JSON.stringify(ports)}\n`);
createInterface(process.stdin)
  .on('line', () => process.stdout.write(`${servers.reduce((sum, { sessionCount }) => sum + sessionCount, 0)}\n`))
  .on('close', () => process.exit());
