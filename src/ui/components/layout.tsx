import { inWordsOf } from '../../report/words.ts';
import { formatDuration } from '../../usage/format.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { isFine, lookOf } from '../../verdict/incidents/states/looks.ts';
import { listUnjudgedAlerts } from '../../verdict/text/caveats.ts';
import { version } from '../../version.ts';
import { type Content, type Page, useVisit } from '../context.ts';
import { icons } from '../icon.ts';
import { wordOf } from '../looks.ts';
import { listTabs } from '../tabs.ts';
import { changeQuery, relativeTo } from '../urls.ts';
import { joined, Link, Mark } from './basics.tsx';
import { DemoBanner } from './demo-banner.tsx';

const AUTO_REFRESH_SECONDS = 5;

/** A browser needs it when it can no longer load a file. */
const LOST_ICON = `data:image/svg+xml,${encodeURIComponent(icons.get('unknown.svg') ?? '')}`;

export function lookOfCluster(page: Page | undefined): Look {
  if (!page || page.isOutdated) return 'unknown';
  const { result, verdict } = page;
  if (verdict.state === 'ok' && verdict.acceptedOutages.length > 0) return 'accepted';
  const hasOnlyAlerts = verdict.state === 'ok' && listUnjudgedAlerts(result.input).length > 0;
  return hasOnlyAlerts ? 'info' : lookOf(verdict);
}

interface LayoutProps {
  readonly content: Content;
  readonly page: Page | undefined;
}

function Head({ content, page }: LayoutProps) {
  const visit = useVisit();
  const look = lookOfCluster(page);
  const asset = (name: string) => relativeTo(visit, `assets/${name}`);
  const names = [
    wordOf(look),
    page ? inWordsOf(page, content.title) : content.title,
    visit.app.config.links.cluster,
    'rackwatch',
  ];
  return (
    <head>
      <meta charset="utf-8" />
      <meta name="viewport" content="width=device-width,initial-scale=1" />
      {visit.query.has('follow') && <meta http-equiv="refresh" content={String(AUTO_REFRESH_SECONDS)} />}
      <title>{names.filter(Boolean).join(' · ')}</title>
      <link rel="icon" type="image/svg+xml" href={asset(`${look}.svg`)} />
      <link rel="stylesheet" href={asset('style.css')} />
      <script defer src={asset('idiomorph.js')} />
      <script type="module" src={asset('browser/main.js')} />
    </head>
  );
}

function Header({ content, page }: LayoutProps) {
  const visit = useVisit();
  const name = visit.app.config.links.cluster;
  return (
    <header>
      <Link to="" class="brand">
        rackwatch{name && <span class="soft"> / {name}</span>}
      </Link>
      <nav id="sections" aria-label="Sections" data-live>
        {listTabs(page, content.section).map(({ look, section, title }) => (
          <Link
            to={section === 'overview' ? '' : section}
            aria-current={section === content.section ? 'page' : undefined}
          >
            {title}
            {!isFine(look) && <Mark look={look} />}
          </Link>
        ))}
      </nav>
      <search>
        <form action={relativeTo(visit, 'search')}>
          <input
            type="search"
            name="q"
            id="search"
            placeholder="Find anything"
            aria-label="Find by name or address"
            autocomplete="off"
          />
          <kbd class="with-script">/</kbd>
        </form>
        <div id="suggestions" class="popup" hidden />
      </search>
    </header>
  );
}

/** The script lets the age grow between updates. */
export function Age({ atMs }: { readonly atMs: number }) {
  const ageMs = Math.max(0, useVisit().nowMs - atMs);
  return <span data-age={Math.round(ageMs)}>{formatDuration(ageMs)}</span>;
}

function Footer() {
  const visit = useVisit();
  const isFollowing = visit.query.has('follow');
  const links = {
    Monitoring: 'monitoring',
    Runbooks: 'runbooks/README',
    Metrics: 'metrics',
    JSON: 'api/verdict',
    Configuration: 'config',
  };
  return (
    <footer>
      {joined(
        [
          `rackwatch ${version}`,
          ...Object.entries(links).map(([text, url]) => <Link to={url}>{text}</Link>),
          <Link to={changeQuery(visit, { kiosk: '' })}>Kiosk</Link>,
        ],
        ' · ',
      )}
      <noscript>
        {' · '}
        <Link to={changeQuery(visit, { follow: isFollowing ? undefined : '' })}>
          {isFollowing ? 'Stop' : 'Start'} auto-refresh
        </Link>
        {' · Times are in UTC.'}
      </noscript>
    </footer>
  );
}

/** The part of a page that changes with each result. */
export function Live({ content, page }: LayoutProps) {
  return (
    <>
      {page?.isOutdated && (
        <p class="warning">
          This page shows data from <Age atMs={page.atMs} /> ago. Nothing has been read since.
        </p>
      )}
      {content.body}
    </>
  );
}

export function Layout(props: LayoutProps) {
  const visit = useVisit();
  const { demo } = visit.app;
  const isKiosk = visit.query.has('kiosk');
  return (
    <html lang="en" class={isKiosk ? 'kiosk' : undefined}>
      <Head {...props} />
      <body data-root={relativeTo(visit, '')}>
        {demo && <DemoBanner demo={demo} />}
        {!isKiosk && <Header {...props} />}
        <p id="disconnected" class="warning" role="alert" data-icon={LOST_ICON} hidden />
        <main id="live" data-live>
          <Live {...props} />
        </main>
        {!isKiosk && <Footer />}
      </body>
    </html>
  );
}
