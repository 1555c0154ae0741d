import { basename } from 'node:path';
import { type DatedFinding, titleOf } from '../../checks/framework/finding.ts';
import { lookOf } from '../../verdict/incidents/states/looks.ts';
import { joined, Link, Mark, Since } from '../components/basics.tsx';
import { type Cluster, type Content, clusterOf, type Visit } from '../context.ts';
import { renderMarkdown, type Text } from '../markdown.ts';
import { commandsFor } from '../placeholders.ts';
import { runbookUrl, urlOfThing } from '../urls.ts';

const MAX_OTHERS = 24;

function faultCard({ facts, findings }: Cluster, finding: DatedFinding) {
  const others = findings.filter(({ check, thing }) => check === finding.check && thing !== finding.thing);
  const links = others.slice(0, MAX_OTHERS).map((other) => <Link to={runbookUrl(other)}>{titleOf(other)}</Link>);
  return (
    <ul class="card rows">
      <li>
        <Mark look={lookOf(finding)} />
        <div class="text">
          <Link to={urlOfThing(facts, finding)}>{finding.text}</Link> <Since atMs={finding.sinceMs} />
          <p class="soft">The commands below have its names. Replace the remaining words in capitals.</p>
          {links.length > 0 && <p class="soft">Same fault: {joined(links, ', ')}</p>}
        </div>
        <div class="actions">
          <Link class="button" to="">
            Back to the overview
          </Link>
        </div>
      </li>
    </ul>
  );
}

const endedCard = (
  <p class="card empty">
    This fault has ended. See <Link to="history">History</Link>.
  </p>
);

/** A runbook or a page of the manual. With the parameter `thing`, a runbook is about that fault. */
export function textPage(text: Text, visit: Visit): Content {
  const [name, thing, cluster] = [basename(text.file, '.md'), visit.query.get('thing'), clusterOf(visit)];
  const finding = cluster?.findings.find((one) => one.check === name && one.thing === thing);
  const adaptCommands = cluster && finding && commandsFor(finding, cluster.result.input, cluster.onlyServer);
  // Marked escapes the names in the commands, and the files have no other foreign text.
  const html = renderMarkdown(text, adaptCommands);
  return {
    title: /^# (.*)/m.exec(text.markdown)?.[1] ?? name,
    body: (
      <>
        {cluster && thing && (finding ? faultCard(cluster, finding) : endedCard)}
        <article class="card prose" dangerouslySetInnerHTML={{ __html: html }} />
      </>
    ),
  };
}
