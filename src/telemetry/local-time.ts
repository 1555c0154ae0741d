/** The time by which the time zone of the process is ahead of UTC. */
export const utcOffsetMs = (atMs: number): number => -60_000 * new Date(atMs).getTimezoneOffset();

/** The time zone of the process at a time: `+0530`, `-0400` or `UTC`. alerts/templates/page.tmpl parses this. */
export function formatUtcOffset(atMs: number): string {
  const offsetMs = utcOffsetMs(atMs);
  if (offsetMs === 0) return 'UTC';
  const clock = new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
  return `${offsetMs > 0 ? '+' : '-'}${clock.replace(':', '')}`;
}

/** `2026-12-18 23:38 +0100`, in the time zone of the process. */
export function formatLocalTime(atMs: number): string {
  const minute = new Date(atMs + utcOffsetMs(atMs)).toISOString().slice(0, 16);
  return `${minute.replace('T', ' ')} ${formatUtcOffset(atMs)}`;
}
