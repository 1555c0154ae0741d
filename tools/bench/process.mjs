import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';

/**
 * CPU milliseconds (user and system) of a process and its exited children: fields 14 to 17, in ticks of 10 ms.
 * https://man7.org/linux/man-pages/man5/proc_pid_stat.5.html
 */
export const cpuMsOf = (pid) => cpuMsIn(statOf(pid));

/**
 * CPU milliseconds of the current threads of a process, with nanosecond precision.
 * https://docs.kernel.org/scheduler/sched-stats.html
 */
export const exactCpuMsOf = (pid) =>
  readdirSync(`/proc/${pid}/task`)
    .map((thread) => readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ')[0])
    .reduce((sum, nanoseconds) => sum + Number(nanoseconds) / 1e6, 0);

/** Like `cpuMsOf` for all processes of a session, identified by its leader. */
export function cpuMsOfSession(session) {
  const stats = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      try {
        return [statOf(pid)];
      } catch {
        return []; // it has ended meanwhile
      }
    });
  return stats.filter((fields) => Number(fields[3]) === session).reduce((sum, fields) => sum + cpuMsIn(fields), 0);
}

const cpuMsIn = (fields) => fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) * 10, 0);

/** Fields of `/proc/PID/stat` from the third one. */
const statOf = (pid) =>
  readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');

/** A free TCP port on loopback. */
export async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  server.close();
  await once(server, 'close');
  return port;
}

/** Memory of a process. @param field `VmRSS` for the current size, `VmHWM` for the peak */
export const megabytesOf = (pid, field) =>
  (Number(new RegExp(`^${field}:\\s+(\\d+) kB$`, 'm').exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1]) * 1024) /
  1e6;
