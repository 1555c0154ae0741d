/** Starts the labs, runs `work` and stops them. */
export async function withLabs({ start, stop }, work) {
  try {
    await start();
    return await work();
  } finally {
    await stop();
  }
}
