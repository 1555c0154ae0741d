import { renderToString } from 'preact-render-to-string';
import { Link } from './components/basics.tsx';
import { Heading } from './components/heading.tsx';
import { Layout, Live } from './components/layout.tsx';
import { type Cluster, type Content, clusterOf, type View, type Visit, VisitContext } from './context.ts';

const notFound = ({ params, path }: Visit): Content => ({
  title: 'Not found',
  body: (
    <Heading
      look="unknown"
      title={`${Object.values(params).join('/') || `That ${path}`} was not found`}
      facts={[
        params['name']
          ? 'It may have been deleted, or its source may not be responding.'
          : 'Check the address. A week or a month must have begun.',
        <Link to="">Overview</Link>,
      ]}
    />
  ),
});

const waiting = ({ app }: Visit): Content => ({
  title: 'Starting',
  body: (
    <Heading
      look="unknown"
      title="No data yet"
      facts={[
        app.config.read_interval === false
          ? 'This page only updates when rackwatch is scraped, because read_interval is false.'
          : 'The first results take a few seconds.',
      ]}
    />
  ),
});

function isOutdated({ app, nowMs }: Visit, { atMs }: Cluster): boolean {
  const ageMs = nowMs - atMs;
  // Listing the targets takes time in a large cluster, and most pages are requested just after a result.
  if (ageMs < 5000) return false;
  const views = app.views();
  return ageMs > 60_000 ? views.some((view) => view.isOutdated) : views.every((view) => view.isOutdated);
}

export interface Rendered {
  readonly html: string;
  readonly isFound: boolean;
}

/**
 * @param source a view of the last result, or content that needs none
 * @param Frame the whole document, or only its part that changes
 */
function render(visit: Visit, source: View | Content | undefined, Frame: typeof Layout): Rendered {
  const cluster = clusterOf(visit);
  const page = cluster && { ...visit, ...cluster, isOutdated: isOutdated(visit, cluster) };
  const content = typeof source !== 'function' ? source : page ? source(page) : waiting(visit);
  const html = renderToString(
    <VisitContext.Provider value={page ?? visit}>
      <Frame page={page} content={content ?? notFound(visit)} />
    </VisitContext.Provider>,
  );
  return { html, isFound: content !== undefined };
}

export function renderPage(visit: Visit, source: View | Content | undefined): Rendered {
  const { html, isFound } = render(visit, source, Layout);
  return { html: `<!doctype html>${html}`, isFound };
}

export const renderLive = (visit: Visit, view: View): string => render(visit, view, Live).html;
