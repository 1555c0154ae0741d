import {
  type FailureImpact,
  listRedundancy,
  type NextFailure,
  predictNextFailure,
  type Redundancy,
} from '../model/next-failure/next-failure.ts';
import { describeMemberLoss, describeOsdLoss } from '../model/next-failure/next-failure-text.ts';
import { escapeHtml } from './html.ts';

/** Lists how many failures each component tolerates, and the impact of losing a server or an OSD. */
export function renderRedundancy(outlook: FailureImpact): string {
  const rows = listRedundancy(outlook.rows);
  const prediction = predictNextFailure(outlook);
  if (!prediction.known) return '';
  const atRiskCount = rows.filter(({ faults_tolerated: tolerated }) => tolerated <= 0).length;
  return `<section><h2>Redundancy</h2>
<p>${summarize(atRiskCount, rows.length)}</p>
<div class="scrollable"><table class="redundancy"><thead><tr><th>Failures tolerated</th><th>Component</th><th>Member</th><th>Name</th><th>Working</th>
<th>Expected</th><th>Needed</th></tr></thead><tbody>${rows.map(renderRow).join('')}</tbody></table></div>
${renderLosses(prediction)}</section>`;
}

function summarize(atRiskCount: number, total: number): string {
  if (atRiskCount === 0) return `<span class="good">✓</span> Each of ${total} components tolerates a failure.`;
  return `<span class="bad">△ Of ${total} components, ${atRiskCount} ${atRiskCount === 1 ? 'tolerates' : 'tolerate'} no further failure.</span>`;
}

function renderRow({
  component,
  current,
  expected,
  faults_tolerated: tolerated,
  member,
  minimum,
  name,
  title,
}: Redundancy): string {
  const toleratedText = tolerated < 0 ? '✗ outage' : tolerated === 0 ? '△ none' : `✓ ${tolerated}`;
  const cells = [component, member, title ?? name, current, expected, minimum].map(
    (cell) => `<td>${escapeHtml(String(cell ?? ''))}</td>`,
  );
  return `<tr><td class="nowrap ${tolerated > 0 ? 'good' : 'bad'}">${toleratedText}</td>${cells.join('')}</tr>`;
}

function renderLosses({ member_loss: members, osd_loss: osds }: NextFailure): string {
  const lines = [...members.map(describeMemberLoss), ...osds.map(describeOsdLoss)];
  if (lines.length === 0)
    return '<p><span class="good">✓</span> The cluster tolerates the loss of any one server and any one OSD.</p>';
  const items = lines.map((line) => `<li>${escapeHtml(line)}</li>`);
  return `<details><summary>Impact of losing a server or a disk (${lines.length})</summary><ul>${items.join('')}</ul></details>`;
}
