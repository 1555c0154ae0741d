import { renderToString } from 'preact-render-to-string';

export interface Explanation {
  readonly problem: string;
  /** How to fix it. */
  readonly remedy: string;
}

/** For a button that had no effect. It has no data about the cluster, because it may be sent before the login. */
export const renderRefusal = ({ problem, remedy }: Explanation): string =>
  `<!doctype html>${renderToString(
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width,initial-scale=1" />
        <title>Nothing was changed · rackwatch</title>
        <link rel="icon" type="image/svg+xml" href="./assets/unknown.svg" />
        <link rel="stylesheet" href="./assets/style.css" />
      </head>
      <body>
        <main>
          <h1>Nothing was changed</h1>
          <section class="card refusal">
            <p>
              <b>{problem}</b>
            </p>
            <p>{remedy}</p>
            <a class="button" href="./">
              Back to the overview
            </a>
          </section>
        </main>
      </body>
    </html>,
  )}`;
