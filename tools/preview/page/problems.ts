import { type Field, formattedValueToString } from '@grafana/data';
import { SceneGridRow, type SceneObject, sceneGraph, VizPanel } from '@grafana/scenes';

const elementOf = ({ state }: VizPanel) => document.querySelector(`[data-viz-panel-key="${state.key}"]`);

const isCollapsed = (object: SceneObject): boolean =>
  object instanceof SceneGridRow && object.state.isCollapsed === true;

/** Panels that are not in a collapsed row. */
export const shownPanels = (scene: SceneObject): VizPanel[] =>
  sceneGraph
    .findAllObjects(scene, (object) => object instanceof VizPanel)
    .filter(({ parent }) => !(parent?.parent && isCollapsed(parent.parent))) as VizPanel[];

export const variableErrors = (scene: SceneObject): string[] =>
  (scene.state.$variables?.state.variables ?? []).flatMap(({ state: { error, name } }) =>
    error ? [`variable ${name}: ${error.stack ?? error}`] : [],
  );

/** Failed queries and transformations, truncated texts, and links that lack the name of their value. */
export const problemsOf = (scene: SceneObject): string[] =>
  shownPanels(scene).flatMap((panel) => {
    const { data } = sceneGraph.getData(panel).state;
    const fields = data ? panel.applyFieldConfig(data).series.flatMap((frame) => frame.fields) : [];
    const problems = [
      ...(data?.errors ?? []).map(({ message }) => message),
      ...truncatedTexts(elementOf(panel))
        .slice(0, 3)
        .map((text) => `truncated text "${text}"`),
      ...fields
        .flatMap(incompleteLinks)
        .slice(0, 1)
        .map((url) => `incomplete link ${url}`),
    ];
    return problems.map((problem) => `${panel.state.title}: ${problem}`);
  });

function truncatedTexts(panel: Element | null): string[] {
  if (!panel) return [];
  const texts = new Set<string>();
  const walker = document.createTreeWalker(panel, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode())
    if (isTruncated(node, panel)) texts.add(node.textContent ?? '');
  return [...texts];
}

/** Whether a text extends beyond the left or right edge of an element that hides or scrolls its overflow. */
function isTruncated(text: Node, panel: Element): boolean {
  const range = document.createRange();
  range.selectNodeContents(text);
  const { left, right, width } = range.getBoundingClientRect();
  for (let box = text.parentElement; width > 0 && box && panel.contains(box); box = box.parentElement) {
    const edges = box.getBoundingClientRect();
    // Texts for screen readers are in a box of one pixel.
    if (edges.width <= 1) return false;
    const { overflowX, paddingRight, textOverflow } = getComputedStyle(box);
    const end = textOverflow === 'ellipsis' ? edges.right - Number.parseFloat(paddingRight) + 0.1 : edges.right + 1;
    if (overflowX !== 'visible' && (left < edges.left - 1 || right > end)) return true;
  }
  return false;
}

/** Links of visible values with a variable that is empty, a placeholder, or not replaced. */
function incompleteLinks({ display, getLinks, type, values }: Field): string[] {
  if (type === 'time' || !display || !getLinks) return [];
  return values
    .flatMap((value, valueRowIndex) => (formattedValueToString(display(value)) ? getLinks({ valueRowIndex }) : []))
    .map(({ href }) => href)
    .filter((href) => /var-\w+=(none|undefined|–|%E2%80%93)?(&|$)|\$\{|\/(none)?\.md/.test(href));
}
