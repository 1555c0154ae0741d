import * as z from 'zod';
import { describeInvalidUrl, WebUrl } from '../protocols/http/web-url.ts';

/** Adds `http://` to `HOST:PORT`, because a URL parser would interpret HOST as the scheme. */
const addScheme = (text: string): string =>
  /^([\w.-]+|\[[\da-f:.]+\]):\d+(\/|$)/i.test(text) ? `http://${text}` : text;

/** Schema of every HTTP URL in the configuration. @param example for the error message */
export const webUrl = (example?: string) =>
  z
    .string()
    .trim()
    .overwrite(addScheme)
    .refine(WebUrl.canParse, { error: ({ input }) => describeInvalidUrl(String(input), example) })
    .transform((text) => new WebUrl(text));

/** For addresses of systems that take no login from a URL, so that a pasted password is not shown. */
export const withoutLogin = (address: string): string => address.replace(/^(?!unix:)(\w+:\/\/).*@/, '$1');
