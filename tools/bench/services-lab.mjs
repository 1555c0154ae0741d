import { register } from 'tsx/esm/api';
import { withLabs } from './labs.mjs';

/** Starts the services of the lab, runs `work` with the exports of the lab, and stops them. */
export async function withServices(work) {
  const labs = register({ namespace: 'labs' });
  const load = (name) => labs.import(`../../test/support/labs/${name}.ts`, import.meta.url);
  const services = await load('services');
  await withLabs({ start: services.startServices, stop: services.stopServices }, () => work(services, load));
}
