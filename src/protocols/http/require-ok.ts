import { SourceError } from '../../engine/errors.ts';
import { explainUnauthorized } from './authorization.ts';
import type { HttpResponse } from './response.ts';

/**
 * Throws a SourceError that explains the status unless it is 200.
 * @param explainBody finds the cause of any other status in its body
 */
export function requireOk(
  { body, credentials, headers, status }: HttpResponse,
  explainBody?: (body: Buffer) => string | undefined,
): void {
  if (status === 200) return;
  if (status === 401) throw new SourceError('auth', explainUnauthorized(credentials));
  if (status === 403) throw new SourceError('forbidden', 'access denied (403)');
  if (status === 404) throw new SourceError('not_found', 'page not found (404)');
  if (status >= 300 && status < 400)
    throw new SourceError(
      'protocol',
      `it redirects to ${withoutQuery(String(headers['location'] ?? 'nowhere'))} (${status}): configure that address`,
    );
  throw new SourceError('unavailable', explainBody?.(body) ?? `status ${status}`);
}

/** A redirect repeats the query of the request, which can contain a token. */
const withoutQuery = (location: string): string => location.replace(/\?.*/, '');

/** @param service name of the expected service, such as `HAProxy` */
export function notMetricsError(body: Buffer, service: string): SourceError {
  const isHtml = /^\s*<(!doctype|html|head|body)/i.test(body.toString('latin1', 0, 200));
  return new SourceError('protocol', `not the metrics of ${service}${isHtml ? ': HTML' : ''}`);
}
