import { randomBytes, timingSafeEqual } from 'node:crypto';
import { dirname } from 'node:path';
import type { FastifyInstance } from 'fastify';
import type { App } from '../app.ts';
import { disk } from '../archive/disk.ts';
import { describeError } from '../engine/errors.ts';
import type { Confirmation, Visit } from '../ui/context.ts';
import { readForm } from './accept-forms.ts';
import { type FormRefusal, refuseForm } from './refuse-form.ts';
import { readCredentials } from './web-protection.ts';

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

function apply(app: App, form: URLSearchParams, user: string): Confirmation | FormRefusal {
  const change = readForm(app, form, user);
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
  /** By the id in the address to which the browser is sent, so that nobody else sees it. */
  const confirmations = new Map<string, { readonly confirmation: Confirmation; readonly untilMs: number }>();
  const forgetOld = () => {
    for (const [id, { untilMs }] of confirmations) if (untilMs < performance.now()) confirmations.delete(id);
  };
  server.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'string' }, (_request, text, done) =>
      done(null, text),
    );
    scope.post<{ Body: string | undefined }>('/accept', async ({ body, headers }, reply) => {
      const problem = findDisabled(app, requiresLogin());
      const remedy = 'Change the configuration and reload rackwatch, or run "rackwatch accept" on its host.';
      if (problem) return refuseForm(reply, { status: 403, problem, remedy });
      const form = new URLSearchParams(body);
      if (!isEqual(Buffer.from(form.get('token') ?? ''), Buffer.from(token))) return refuseForm(reply, outdatedForm);
      const result = apply(app, form, readCredentials(headers.authorization).user);
      if ('status' in result) return refuseForm(reply, result);
      app.update();
      const id = randomBytes(6).toString('hex');
      forgetOld();
      confirmations.set(id, { confirmation: result, untilMs: performance.now() + CONFIRMATION_MS });
      return reply.redirect(`./?done=${id}`, 303);
    });
  });
  return (query: URLSearchParams): Pick<Visit, 'acceptToken' | 'confirmation'> => {
    forgetOld();
    return {
      acceptToken: findDisabled(app, requiresLogin()) ? undefined : token,
      confirmation: confirmations.get(query.get('done') ?? '')?.confirmation,
    };
  };
}
