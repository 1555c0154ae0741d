import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { FastifyInstance, FastifyReply } from 'fastify';
import type { App } from '../app.ts';
import { disk } from '../archive/disk.ts';
import { describeError } from '../engine/errors.ts';
import { parseUntil } from '../verdict/acceptances/acceptance.ts';
import { appendAcceptances } from '../verdict/acceptances/files.ts';
import { findingsOf } from '../verdict/verdict.ts';

function findRefusal({ config }: App, requiresLogin: boolean): string | undefined {
  if (!config.accept_by_http) return 'Accepting by HTTP is disabled: set accept_by_http.';
  if (!requiresLogin) return 'Accepting by HTTP needs a login: set basic_auth_users in the web configuration.';
  if (config.expectations.state_file === undefined) return 'Accepting needs expectations.state_file.';
  return undefined;
}

const isEqual = (a: Buffer, b: Buffer): boolean => a.length === b.length && timingSafeEqual(a, b);

function accept(app: App, form: URLSearchParams, reply: FastifyReply): FastifyReply {
  const { verdict = { parts: [] } } = app.assessment.records.latest ?? {};
  const finding = findingsOf(verdict).find(({ key }) => key === form.get('finding'));
  if (!finding || finding.isPending) return reply.code(404).send('This fault has ended.\n');
  const until = form.get('until') ?? '';
  let untilMs: number;
  try {
    untilMs = parseUntil(until, 'until');
  } catch (error) {
    return reply.code(400).send(`${describeError(error)}\n`);
  }
  if (disk.hang) return reply.code(503).send('The state folder does not answer. Try again later.\n');
  const { check, items, state, thing } = finding;
  appendAcceptances(app.config.expectations.state_file ?? '', [{ check, thing, state, items, unread: [], untilMs }]);
  app.log.info({ check, thing, until }, 'fault accepted on the page');
  app.update();
  return reply.redirect('./', 303);
}

/**
 * `POST /accept`, for the button beside a fault. A browser sends the login with the requests of any web site, and old
 * ones do not name that site. So the form must also contain a token, which other sites cannot read.
 * @returns a function that returns the token while accepting is allowed
 */
export function acceptRoute(server: FastifyInstance, app: App, requiresLogin: () => boolean): () => string | undefined {
  const token = randomBytes(24).toString('base64url');
  server.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'string' }, (_request, text, done) =>
      done(null, text),
    );
    scope.post<{ Body: string | undefined }>('/accept', async ({ body }, reply) => {
      const refusal = findRefusal(app, requiresLogin());
      if (refusal) return reply.code(403).send(`${refusal}\n`);
      const form = new URLSearchParams(body);
      if (!isEqual(Buffer.from(form.get('token') ?? ''), Buffer.from(token)))
        return reply.code(403).send('The form is out of date, or from another web site. Reload the page.\n');
      return accept(app, form, reply);
    });
  });
  return () => (findRefusal(app, requiresLogin()) ? undefined : token);
}
