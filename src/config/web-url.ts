import { z } from 'zod';

/** Adds `http://` to `HOST:PORT`, because a URL parser would interpret HOST as the scheme. */
const addScheme = (text: string): string =>
  /^([\w.-]+|\[[\da-f:.]+\]):\d+(\/|$)/i.test(text) ? `http://${text}` : text;

export const webUrl = () =>
  z
    .string()
    .transform(addScheme)
    .pipe(z.url({ protocol: /^https?$/, error: 'not a URL such as http://127.0.0.1:9090' }));
