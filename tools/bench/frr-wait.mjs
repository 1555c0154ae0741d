import { connect } from 'node:net';

/**
 * A second client of an FRR daemon. Sends a trivial command every 2 ms and reports the response times since the last
 * message. FRR daemons have one thread, so these show how long the daemon is blocked.
 */

function watch(path) {
  const socket = connect(path);
  let waits = [];
  let received = Buffer.alloc(0);
  let startedAt = 0;
  const sendCommand = () => {
    startedAt = performance.now();
    socket.write('show bgp vrfs json\0');
  };
  socket.on('connect', () => {
    process.send('ready');
    sendCommand();
  });
  socket.on('data', (chunk) => {
    received = Buffer.concat([received, chunk]);
    const end = received.indexOf(0);
    if (end < 0 || received.length < end + 4) return;
    received = Buffer.alloc(0);
    waits.push(performance.now() - startedAt);
    setTimeout(sendCommand, 2);
  });
  process.on('message', () => {
    process.send(waits);
    waits = [];
  });
  process.on('disconnect', () => socket.destroy());
}

if (process.send) watch(process.argv[2]);
