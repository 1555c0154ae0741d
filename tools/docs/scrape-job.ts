import { Document, isScalar, visit } from 'yaml';
import { RULES_FOLDER } from '../../src/cli/configure/instructions.ts';
import { guestJob } from '../../src/cli/configure/prometheus.ts';
import { METRICS_PASSWORD, openAccess } from '../../src/cli/configure/scrape-access.ts';
import { METRICS_USER } from '../../src/config/logins.ts';

/** Replaces the README's scrape job with the one that `configure --for existing` extends. */
export function withScrapeJob(readme: string): string {
  const keys = { basic_auth: { username: METRICS_USER, password_file: `${RULES_FOLDER}/${METRICS_PASSWORD}` } };
  const document = new Document({ scrape_configs: [guestJob('10.0.0.20:9947', { ...openAccess, keys })] });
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
