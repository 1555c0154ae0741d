import {
  ConstantVariable,
  DataSourceVariable,
  dataLayers,
  EmbeddedScene,
  QueryVariable,
  SceneControlsSpacer,
  SceneDataLayerSet,
  SceneDataTransformer,
  SceneGridItem,
  SceneGridLayout,
  SceneGridRow,
  SceneQueryRunner,
  SceneRefreshPicker,
  SceneTimePicker,
  SceneTimeRange,
  SceneVariableSet,
  sceneGraph,
  sceneUtils,
  TextBoxVariable,
  VariableValueSelectors,
  VizPanel,
} from '@grafana/scenes';
import { VariableHide } from '@grafana/schema';
import { Menu, panelLinkIcon } from './menu.tsx';
import type { PageOptions, Panel, Variable } from './model.ts';

// Follows `public/app/features/dashboard-scene/`: `serialization/transformSaveModelToScene.ts` and `utils/variables.ts`.

const datasource = { uid: 'prometheus', type: 'prometheus' };

/** Creates a scene from a dashboard in the classic model, and applies the parameters of the URL. */
export function sceneOf({ dashboard, expand, from, parameters }: PageOptions): EmbeddedScene {
  const layers = dashboard.annotations.list.map(
    (query) =>
      new dataLayers.AnnotationsDataLayer({
        name: query.name,
        isEnabled: query.enable,
        query: { ...query, datasource },
      }),
  );
  const scene = new EmbeddedScene({
    $timeRange: new SceneTimeRange({ from: from ?? dashboard.time.from, to: 'now', timeZone: 'utc' }),
    $variables: new SceneVariableSet({ variables: dashboard.templating.list.map(variableOf) }),
    $data: new SceneDataLayerSet({ layers }),
    controls: [
      new VariableValueSelectors({}),
      new SceneControlsSpacer(),
      new SceneTimePicker({}),
      new SceneRefreshPicker({}),
      new Menu({ links: dashboard.links }),
    ],
    body: new SceneGridLayout({
      children: rowsOf(dashboard.panels, expand),
    }),
  });
  // The switches that would activate the layers are in a menu of Grafana.
  scene.addActivationHandler(() => {
    for (const layer of layers) layer.activate();
  });
  sceneUtils.syncStateFromSearchParams(scene, new URLSearchParams(parameters));
  if (parameters.viewPanel !== undefined) viewPanel(scene, parameters.viewPanel);
  return scene;
}

/** Like `findVizPanelByPathId` in `utils/pathId.ts`, this searches the whole scene, including collapsed rows. */
function viewPanel(scene: EmbeddedScene, id: string): void {
  const panel = sceneGraph.findObject(
    scene,
    (object) => object instanceof VizPanel && object.getPathId() === `panel-${id}`,
  );
  if (!panel) throw new Error(`viewPanel=${id}: no such panel`);
  const item = new SceneGridItem({ x: 0, y: 0, width: 24, height: 18, body: panel.clone() });
  scene.setState({ body: new SceneGridLayout({ children: [item] }) });
}

function variableOf(variable: Variable) {
  const {
    allValue,
    current,
    hide = VariableHide.dontHide,
    includeAll = false,
    label,
    multi = false,
    name,
    query,
    refresh,
    regex,
    sort,
    type,
  } = variable;
  const value = current?.value ?? '';
  if (type === 'datasource')
    return new DataSourceVariable({
      name,
      label,
      value,
      pluginId: String(query),
      defaultOptionEnabled: value === 'default',
    });
  if (type === 'constant') return new ConstantVariable({ name, value: String(query), hide: VariableHide.hideVariable });
  if (type === 'textbox') return new TextBoxVariable({ name, label, value });
  if (type !== 'query') throw new Error(`a variable of type ${type} cannot be drawn: ${name}`);
  return new QueryVariable({
    ...{ allValue, datasource, hide, includeAll, label, name, refresh, regex, sort, value },
    query: query as { query: string; refId: string },
    isMulti: multi,
    defaultToAll: includeAll,
    text: includeAll ? 'All' : value,
  });
}

/** Rows with their panels. The panels of a collapsed row are inside it, and those of an open row follow it. */
function rowsOf(panels: readonly Panel[], expand: boolean): (SceneGridItem | SceneGridRow)[] {
  const children: (SceneGridItem | SceneGridRow)[] = [];
  let items: SceneGridItem[] | undefined;
  /** Height of the collapsed rows above that were opened. */
  let offset = 0;
  for (const panel of panels) {
    if (panel.type !== 'row') {
      (items ?? children).push(itemOf(panel, offset));
      continue;
    }
    const { collapsed = false, gridPos, panels: hidden = [], title } = panel;
    items = hidden.map((child) => itemOf(child, offset));
    children.push(
      new SceneGridRow({ title, y: gridPos.y + offset, isCollapsed: collapsed && !expand, children: items }),
    );
    if (expand) offset += Math.max(0, ...hidden.map(({ gridPos: { h, y } }) => y + h - gridPos.y - 1));
  }
  return children;
}

function itemOf(panel: Panel, offset: number): SceneGridItem {
  const { description, fieldConfig, gridPos, id, interval, links = [], options, targets = [], timeFrom, title } = panel;
  const runner = new SceneQueryRunner({
    datasource,
    // With a data source in a query, the library asks services of Grafana's server for it.
    queries: targets.map((target) => ({ ...target, datasource: undefined })),
    minInterval: interval,
    maxDataPointsFromWidth: true,
  });
  const transformations = (panel.transformations ?? []).map((transformation) => ({ ...transformation }));
  return new SceneGridItem({
    x: gridPos.x,
    y: gridPos.y + offset,
    width: gridPos.w,
    height: gridPos.h,
    body: new VizPanel({
      ...{ description, options, title },
      key: `panel-${id}`,
      pluginId: panel.type,
      fieldConfig: fieldConfig as VizPanel['state']['fieldConfig'],
      titleItems: links.length > 0 ? panelLinkIcon : undefined,
      $timeRange: timeFrom ? new SceneTimeRange({ from: `now-${timeFrom}`, to: 'now', timeZone: 'utc' }) : undefined,
      $data: new SceneDataTransformer({ $data: runner, transformations }),
    }),
  });
}
