import type { DataSourceInstanceSettings, ScopedVars } from '@grafana/data';
import { PrometheusDatasource, type PromOptions } from '@grafana/prometheus';
import { setBackendSrv, setDataSourceSrv, setTemplateSrv, type TemplateSrv } from '@grafana/runtime';
import { type SceneObject, sceneGraph } from '@grafana/scenes';
import { backend, SCRAPE_INTERVAL } from './backend.ts';

const settings = {
  id: 1,
  uid: 'prometheus',
  name: 'Prometheus',
  type: 'prometheus',
  access: 'proxy',
  isDefault: true,
  meta: { id: 'prometheus' },
  jsonData: { httpMethod: 'POST', timeInterval: SCRAPE_INTERVAL },
} as DataSourceInstanceSettings<PromOptions>;

/** Registers Grafana's Prometheus data source, and the services that it needs. */
export function registerDataSource(scene: SceneObject): void {
  const templates = {
    replace: (text = '', scopedVars?: ScopedVars, format?: string) =>
      sceneGraph.interpolate(
        (scopedVars?.__sceneObject?.value.valueOf() ?? scene) as SceneObject,
        text,
        scopedVars,
        format,
      ),
    getVariables: () => [],
    getAdhocFilters: () => [],
    containsTemplate: (text = '') => text.includes('$'),
    updateTimeRange: () => undefined,
  } as TemplateSrv;
  setTemplateSrv(templates);
  setBackendSrv(backend);
  const source = new PrometheusDatasource(settings, templates);
  setDataSourceSrv({
    get: async () => source,
    getList: () => [settings],
    getInstanceSettings: () => settings,
    reload: () => undefined,
    registerRuntimeDataSource: () => undefined,
  } as unknown as Parameters<typeof setDataSourceSrv>[0]);
}
