import { LoadingState } from '@grafana/data';
import { type EmbeddedScene, SceneQueryRunner, sceneGraph } from '@grafana/scenes';
import { GlobalStyles, PortalContainer, ThemeContext } from '@grafana/ui';
import { Component, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { MemoryRouter } from 'react-router-dom';
import { registerDataSource } from './data-source.ts';
import { prepare } from './grafana.ts';
import { registerPanels } from './panels.tsx';
import { problemsOf, shownPanels, variableErrors } from './problems.ts';
import { sceneOf } from './scene.ts';

const errors: string[] = [];

class Boundary extends Component<{ children: ReactNode }, { failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError() {
    return { failed: true };
  }

  override componentDidCatch(error: Error) {
    errors.push(error.stack ?? error.message);
  }

  override render() {
    return this.state.failed ? null : this.props.children;
  }
}

const isDone = (scene: EmbeddedScene): boolean =>
  shownPanels(scene)
    .flatMap((panel) => sceneGraph.findAllObjects(panel, (object) => object instanceof SceneQueryRunner))
    .every((runner) => {
      const { data } = (runner as SceneQueryRunner).state;
      return data?.state === LoadingState.Done || data?.state === LoadingState.Error;
    });

async function draw(): Promise<void> {
  const { dashboard } = window.pageOptions;
  const theme = prepare();
  registerPanels();
  const scene = sceneOf(window.pageOptions);
  registerDataSource(scene);
  window.progress = {
    isDone: () => isDone(scene),
    errors: () => [...errors, ...variableErrors(scene), ...problemsOf(scene)],
  };
  createRoot(document.getElementById('root') as HTMLElement).render(
    <Boundary>
      <ThemeContext.Provider value={theme}>
        <GlobalStyles />
        <MemoryRouter>
          <main style={{ padding: 16 }}>
            <h3>{dashboard.title}</h3>
            <scene.Component model={scene} />
          </main>
          <PortalContainer />
        </MemoryRouter>
      </ThemeContext.Provider>
    </Boundary>,
  );
}

window.progress = { isDone: () => false, errors: () => errors };
draw().catch((error: Error) => {
  errors.push(error.stack ?? error.message);
  window.progress = { isDone: () => true, errors: () => errors };
});
