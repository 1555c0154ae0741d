import type { FastifyInstance } from 'fastify';
import type { DemoControls } from '../engine/demo-controls.ts';
import { listScenarios } from '../ui/components/demo-banner.tsx';

/** `POST /demo/play/NAME` and `POST /demo/reset`, for the menu in the banner of the demo. */
export function demoRoutes(server: FastifyInstance, demo: DemoControls): void {
  server.register(async (scope) => {
    // Browsers send this content type even for a form without fields.
    scope.addContentTypeParser('application/x-www-form-urlencoded', (_request, payload, done) => {
      payload.resume();
      done(null);
    });
    scope.post<{ Params: { name: string } }>('/demo/play/:name', async ({ params: { name } }, reply) => {
      if (!listScenarios(demo).some((scenario) => scenario.name === name))
        return reply.code(404).send(`There is no scenario ${name}.\n`);
      demo.play(name);
      return reply.redirect('../../', 303);
    });
    scope.post('/demo/reset', async (_request, reply) => {
      demo.reset();
      return reply.redirect('../', 303);
    });
  });
}
