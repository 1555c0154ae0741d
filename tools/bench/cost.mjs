/** CPU milliseconds of all threads of this process since an earlier `process.cpuUsage()`. */
export function cpuMsSince(before) {
  const { system, user } = process.cpuUsage(before);
  return (system + user) / 1000;
}

/** CPU milliseconds of this process while `work` runs. */
export async function cpuMsFor(work) {
  const before = process.cpuUsage();
  await work();
  return cpuMsSince(before);
}

export const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];
