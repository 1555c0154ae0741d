import { type SceneComponentProps, SceneObjectBase, type SceneObjectState, sceneGraph } from '@grafana/scenes';
import { Icon, LinkButton, PanelChrome } from '@grafana/ui';
import type { Dashboard } from './model.ts';

interface MenuState extends SceneObjectState {
  readonly links: Dashboard['links'];
}

/** The links of a dashboard, as buttons. Links with `placement` are in another menu of Grafana, and are not drawn. */
export class Menu extends SceneObjectBase<MenuState> {
  static Component = ({ model }: SceneComponentProps<Menu>) => (
    <nav style={{ display: 'flex', flexWrap: 'wrap', gap: 8, width: '100%' }}>
      {model.state.links
        .filter(({ placement }) => placement === undefined)
        .map(({ asDropdown, title, url = '' }) => (
          <LinkButton
            key={title}
            href={sceneGraph.interpolate(model, url)}
            variant="secondary"
            fill="outline"
            icon={asDropdown ? 'bars' : undefined}
          >
            {title}
          </LinkButton>
        ))}
    </nav>
  );
}

/** Grafana shows this in the header of a panel that has links. */
export const panelLinkIcon = (
  <PanelChrome.TitleItem>
    <Icon name="external-link-alt" size="md" />
  </PanelChrome.TitleItem>
);
