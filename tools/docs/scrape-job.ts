import { Document, isScalar, visit } from 'yaml';
import { guestJob } from '../../src/cli/configure/prometheus.ts';

/** Replaces the README's scrape job with the one that `configure --for existing` extends. */
export function withScrapeJob(readme: string): string {
  const document = new Document({ scrape_configs: [guestJob('10.0.0.20:9947')] });
  visit(document, {
    Seq(_key, list) {
      list.flow = list.items.every(isScalar);
    },
  });
  const job = document.toString({ flowCollectionPadding: false });
  return readme.replace(/^( +)scrape_configs:\n(?:\1 .*\n)+/m, (_block, indent: string) =>
    job.replaceAll(/^(?=.)/gm, indent),
  );
}
