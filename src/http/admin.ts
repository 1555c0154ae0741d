import type { FastifyInstance } from 'fastify';
import type { App } from '../app.ts';
import { MAX_CONFIG_ERROR_LENGTH } from '../config/reloader.ts';
import { describeError } from '../engine/errors.ts';
import { renderConfig } from './config-text.ts';

export function adminRoutes(server: FastifyInstance, app: App): void {
  server.get('/-/healthy', async () => 'rackwatch is healthy.\n');

  server.get('/-/ready', async (_request, reply) => {
    if (await app.ready()) return 'rackwatch is ready.\n';
    return reply.code(503).send('Not every target has been collected yet.\n');
  });

  server.post('/-/reload', async (_request, reply) => {
    if (!app.config.reload_by_http) return reply.code(403).send('Reload by HTTP is disabled: set reload_by_http.\n');
    try {
      await app.reload();
      return 'Configuration reloaded.\n';
    } catch (error) {
      return reply.code(422).send(`Configuration not reloaded: ${describeError(error, MAX_CONFIG_ERROR_LENGTH)}\n`);
    }
  });

  server.get('/config', async (_request, reply) => reply.type('text/yaml; charset=utf-8').send(renderConfig(app)));
}
