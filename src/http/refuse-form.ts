import type { FastifyReply } from 'fastify';
import { type Explanation, renderRefusal } from '../ui/pages/refusal.tsx';

export interface FormRefusal extends Explanation {
  readonly status: number;
}

/** The problems of the responses that are pages, for the log. */
export const refusedForms = new WeakMap<FastifyReply, string>();

/** A browser gets a page with the remedy, and a script gets one line. */
export function refuseForm(reply: FastifyReply, refusal: FormRefusal): FastifyReply {
  reply.code(refusal.status);
  if (!reply.request.headers.accept?.includes('text/html')) return reply.send(`${refusal.problem}\n`);
  refusedForms.set(reply, refusal.problem);
  const policy = "default-src 'none'; style-src 'self'; img-src 'self' data:; frame-ancestors 'none'";
  return reply.type('text/html; charset=utf-8').header('content-security-policy', policy).send(renderRefusal(refusal));
}
