type Routes = ReadonlySet<string | undefined>;

export const healthRoutes: Routes = new Set(['/-/healthy', '/-/ready']);

/** The routes that Prometheus reads. */
export const scrapeRoutes: Routes = new Set(['/metrics', '/probe', '/service-discovery/:source']);
