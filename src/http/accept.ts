import { randomBytes, timingSafeEqual } from 'node:crypto';
import { dirname } from 'node:path';
import type { FastifyInstance } from 'fastify';
import type { App } from '../app.ts';
import { disk } from '../archive/disk.ts';
import { describeError } from '../engine/errors.ts';
import type { Confirmation, Visit } from '../ui/context.ts';
import { readForm } from './accept-forms.ts';
import { type FormRefusal, refuseForm } from './refuse-form.ts';

function findDisabled({ config }: App, requiresLogin: boolean): string | undefined {
  if (!config.accept_by_http) return 'Accepting by HTTP is disabled: set accept_by_http.';
  if (!requiresLogin) return 'Accepting by HTTP needs a login: set basic_auth_users in the web configuration.';
  return undefined;
}

const isEqual = (a: Buffer, b: Buffer): boolean => a.length === b.length && timingSafeEqual(a, b);

const outdatedForm: FormRefusal = {
  status: 403,
  problem: 'The form is out of date, or from another web site.',
  remedy: 'A page that was opened before rackwatch restarted has outdated buttons. Open the overview, and try again.',
};

function apply(app: App, form: URLSearchParams): Confirmation | FormRefusal {
  const change = readForm(app, form);
  if (typeof change !== 'function') return change;
  const stateFile = app.config.expectations.state_file;
  const folder = dirname(stateFile);
  try {
    return change(stateFile);
  } catch (error) {
    const remedy = `Check the disk or the mount of ${folder} on the rackwatch host, and try again.`;
    if (disk.hang) return { status: 503, problem: 'The state folder does not answer. Try again later.', remedy };
    app.log.error({ reason: describeError(error) }, 'cannot store the change from the page');
    return {
      status: 500,
      problem: `rackwatch cannot write to ${folder}: ${describeError(error)}`,
      remedy: `Make sure that ${folder} has free space and that rackwatch may write to it, and try again.`,
    };
  }
}

/** Long enough for a slow phone to load the overview, and for its owner to read it. */
const CONFIRMATION_MS = 30_000;

/**
 * `POST /accept`, for the buttons of the pages. A browser sends the login with the requests of any web site, and old
 * ones do not name that site. So the form must also contain a token, which other sites cannot read.
 * @returns a function that returns what the pages need for their buttons
 */
export function acceptRoute(server: FastifyInstance, app: App, requiresLogin: () => boolean) {
  const token = randomBytes(24).toString('base64url');
  let last: { readonly confirmation: Confirmation; readonly atMs: number } | undefined;
  server.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'string' }, (_request, text, done) =>
      done(null, text),
    );
    scope.post<{ Body: string | undefined }>('/accept', async ({ body }, reply) => {
      const problem = findDisabled(app, requiresLogin());
      const remedy = 'Change the configuration and reload rackwatch, or run "rackwatch accept" on its host.';
      if (problem) return refuseForm(reply, { status: 403, problem, remedy });
      const form = new URLSearchParams(body);
      if (!isEqual(Buffer.from(form.get('token') ?? ''), Buffer.from(token))) return refuseForm(reply, outdatedForm);
      const result = apply(app, form);
      if ('status' in result) return refuseForm(reply, result);
      app.update();
      last = { confirmation: result, atMs: performance.now() };
      return reply.redirect('./', 303);
    });
  });
  return (): Pick<Visit, 'acceptToken' | 'confirmation'> => ({
    acceptToken: findDisabled(app, requiresLogin()) ? undefined : token,
    confirmation: last && performance.now() - last.atMs < CONFIRMATION_MS ? last.confirmation : undefined,
  });
}
