import * as data from '@grafana/data';
import {
  createTheme,
  type DataQueryRequest,
  type DataSourceApi,
  EventBusSrv,
  type FieldConfigPropertyItem,
  type GrafanaTheme2,
  LoadingState,
  type PanelData,
  standardEditorsRegistry,
  standardFieldConfigEditorRegistry,
  standardTransformers,
  standardTransformersRegistry,
} from '@grafana/data';
import * as runtime from '@grafana/runtime';
import { concat, from, map, type Observable, of } from 'rxjs';

/** Default thresholds. */
const NO_THRESHOLDS = { mode: 'absolute', steps: [{ value: Number.NEGATIVE_INFINITY, color: 'green' }] };

/**
 * Registers parts of Grafana's core that its packages lack but scenes need: the query runner, standard field options and
 * transformations. Returns the dark theme.
 */
export function prepare(): GrafanaTheme2 {
  const theme = createTheme({ colors: { mode: 'dark' } });
  Object.assign(runtime.config, {
    theme2: theme,
    theme: theme.v1,
    bootData: { user: { timezone: 'utc', weekStart: 'monday', orgRole: 'Viewer' }, settings: {}, navTree: [] },
  });
  data.locationUtil.initialize({
    config: runtime.config as unknown as data.GrafanaConfig,
    getVariablesUrlParams: () => ({}),
    getTimeRangeForUrl: () => ({ from: 'now-6h', to: 'now' }),
  });
  runtime.setPluginImportUtils({
    importPanelPlugin: (id) => Promise.reject(new Error(`panels of the kind ${id} cannot be drawn`)),
    getPanelPluginFromCache: () => undefined,
  });
  runtime.setRunRequest(runRequest as Parameters<typeof runtime.setRunRequest>[0]);
  (runtime as unknown as { setAppEvents(bus: EventBusSrv): void }).setAppEvents(new EventBusSrv());
  standardTransformersRegistry.setInit(
    () =>
      // Some transformations are listed under several names.
      [
        ...new Map(
          Object.values(standardTransformers).map((transformation) => [transformation.id, transformation]),
        ).values(),
      ].map((transformation) => ({
        id: transformation.id,
        name: transformation.name,
        transformation: () => Promise.resolve(transformation),
        editor: () => null,
      })) as never,
  );
  standardFieldConfigEditorRegistry.setInit(() => standardOptions);
  standardEditorsRegistry.setInit(() => []);
  return theme;
}

/** Emits a loading state, then the result. Variables have their own `query`. */
function runRequest(
  source: DataSourceApi,
  request: DataQueryRequest,
  query: DataSourceApi['query'] = (sameRequest) => source.query(sameRequest),
): Observable<PanelData> {
  const timeRange = request.range;
  const answer = from(query(request)).pipe(
    map(
      ({ data: series, errors, state = LoadingState.Done }): PanelData => ({
        state,
        series,
        timeRange,
        request,
        ...(errors ? { errors } : {}),
      }),
    ),
  );
  return concat(of({ state: LoadingState.Loading, series: [], timeRange }), answer);
}

type Process = FieldConfigPropertyItem['process'];

const option = (id: string, process: Process, defaultValue?: unknown): FieldConfigPropertyItem => ({
  id,
  path: id,
  name: id,
  editor: () => null,
  override: () => null,
  process,
  settings: {},
  defaultValue,
  shouldApply: () => true,
});

const standardOptions: FieldConfigPropertyItem[] = [
  option('unit', data.unitOverrideProcessor),
  option('min', data.numberOverrideProcessor),
  option('max', data.numberOverrideProcessor),
  option('fieldMinMax', data.identityOverrideProcessor),
  option('decimals', data.numberOverrideProcessor),
  option('displayName', data.displayNameOverrideProcessor),
  option('color', data.identityOverrideProcessor),
  option('noValue', data.identityOverrideProcessor),
  option('links', data.dataLinksOverrideProcessor),
  option('mappings', data.valueMappingsOverrideProcessor, []),
  option('thresholds', data.thresholdsOverrideProcessor, NO_THRESHOLDS),
  option('filterable', data.booleanOverrideProcessor),
];
