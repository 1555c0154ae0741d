import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { FastifyInstance, FastifyReply } from 'fastify';
import type { App } from '../app.ts';
import { disk } from '../archive/disk.ts';
import type { DatedFinding } from '../checks/finding.ts';
import { describeError } from '../engine/errors.ts';
import { revoked } from '../verdict/acceptances/acceptance.ts';
import { appendAcceptances } from '../verdict/acceptances/files.ts';
import { parseEnd } from '../verdict/acceptances/until.ts';
import { unplanned } from '../verdict/planned-work/apply.ts';
import { appendPlannedWork } from '../verdict/planned-work/file.ts';
import { EVERYTHING, listScopes, parseEndOfWork } from '../verdict/planned-work/work.ts';
import { findingsOf } from '../verdict/verdict.ts';

function findRefusal({ config }: App, requiresLogin: boolean): string | undefined {
  if (!config.accept_by_http) return 'Accepting by HTTP is disabled: set accept_by_http.';
  if (!requiresLogin) return 'Accepting by HTTP needs a login: set basic_auth_users in the web configuration.';
  if (config.expectations.state_file === undefined) return 'Accepting needs expectations.state_file.';
  return undefined;
}

const isEqual = (a: Buffer, b: Buffer): boolean => a.length === b.length && timingSafeEqual(a, b);

type Refusal = readonly [status: number, message: string];

/** What a form asks for, by a function that stores it. */
type Change = (stateFile: string) => void;

function readAcceptance({ assessment, log }: App, form: URLSearchParams): Change | Refusal {
  const { verdict = { parts: [] } } = assessment.records.latest ?? {};
  const keys = new Set(form.getAll('finding'));
  const findings = findingsOf(verdict).filter(({ isPending, key }) => keys.has(key) && !isPending);
  if (findings.length === 0) return [404, 'This fault has ended.'];
  const until = form.get('until') ?? '';
  const end = form.has('revoke') ? undefined : parseEnd(until, 'until');
  const accepted = ({ check, items, state, thing }: DatedFinding) =>
    end ? { check, thing, state, items, unread: [], ...end } : revoked({ check, thing });
  return (stateFile) => {
    appendAcceptances(stateFile, findings.map(unplanned).map(accepted));
    for (const { check, thing } of findings)
      log.info({ check, thing, until }, end ? 'fault accepted on the page' : 'acceptance ended on the page');
  };
}

function readWork({ assessment, log }: App, form: URLSearchParams): Change | Refusal {
  const { lastKnown, latest } = assessment.records;
  const known = latest ? [...listScopes(latest.input.facts, lastKnown), ...(latest.verdict.plannedWork ?? [])] : [];
  const scope = [EVERYTHING, ...known].find(({ thing }) => thing === form.get('planned'));
  if (!scope) return [404, 'There is no such instance or server.'];
  const until = form.get('until') ?? '';
  const untilMs = form.has('revoke') ? 0 : parseEndOfWork(until, 'until');
  return (stateFile) => {
    appendPlannedWork(stateFile, { ...scope, untilMs });
    log.info({ thing: scope.thing, until }, untilMs ? 'work announced on the page' : 'work ended on the page');
  };
}

function readForm(app: App, form: URLSearchParams): Change | Refusal {
  try {
    return form.has('planned') ? readWork(app, form) : readAcceptance(app, form);
  } catch (error) {
    return [400, describeError(error)];
  }
}

function accept(app: App, form: URLSearchParams, reply: FastifyReply): FastifyReply {
  const change = readForm(app, form);
  if (typeof change !== 'function') return reply.code(change[0]).send(`${change[1]}\n`);
  if (disk.hang) return reply.code(503).send('The state folder does not answer. Try again later.\n');
  change(app.config.expectations.state_file ?? '');
  app.update();
  return reply.redirect('./', 303);
}

/**
 * `POST /accept`, for the buttons of the pages. A browser sends the login with the requests of any web site, and old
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
