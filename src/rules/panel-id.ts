import { crc32 } from 'node:zlib';

/** Alerts link to panels by id. It is derived from the title, so that it remains the same if panels are added or moved. */
export const panelId = (title: string): number => 10_000 + (crc32(title) % 90_000);
