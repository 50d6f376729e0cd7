/**
 * Checks that the headline and EXPLAIN state the present first, and never show health while a shard
 * is unavailable, an outage is ongoing, or writes are lost or at risk.
 */
import { toneOf } from '../../src/analysis/headline/toneOf.ts';
import { lengthUs, longestOutage } from '../../src/analysis/outcome.ts';
import { formatInteger } from '../../src/charts/formatQuantity.ts';
import { formatDuration } from '../../src/charts/time/formatTime.ts';
import type { RunSummary } from '../../src/protocol/Summary.ts';
import { explainWords } from '../../src/sentences/explainWords.ts';
import { castOf, formatHeadline } from '../../src/sentences/headline/headlineWords.ts';
import { nodeEnglish } from '../../src/sentences/nodeEnglish.ts';
import type { Scene } from './Scene.ts';

const HEALTHY = /network links are up|no outage|keeps? (?:serving|running)/;
const UNAVAILABLE = /^[^.]*(?:have been (?:failing|blocked|unavailable)|would fail|are starting)/;

export function pageHeadline({ headline, summary, nodes }: Scene): string {
  return formatHeadline(headline, castOf(summary, nodes), nodeEnglish());
}

/** Returns what the page or EXPLAIN hides about the present, or null if they hide nothing. */
export function checkPresent(scene: Scene): string | null {
  const { summary, nodes, headline } = scene;
  const { writes, reads, outages } = summary.availability;
  const isOngoing = outages.some(({ isOver }) => !isOver);
  const isDown = isOngoing || writes.length + reads.length > 0;
  if (isOngoing !== (headline.outage !== null)) return 'the headline has the wrong outage';
  const { lost, atRisk } = summary.ledger;
  if ((isDown || lost + atRisk > 0) && toneOf(summary) === 'safe') return 'the tone is safe';
  const { state, causes } = explainWords({ summary, nodes }, null, nodeEnglish());
  if (isDown && causes.length === 0) return 'EXPLAIN lists no cause';
  if (isOngoing && causes.every(({ severity }) => severity !== 'error'))
    return 'EXPLAIN lists no error';
  for (const [where, text] of Object.entries({ headline: pageHeadline(scene), EXPLAIN: state })) {
    const mistake = mistakeIn(text, summary, isDown);
    if (mistake !== null) return `${where}: ${mistake}: ${text}`;
  }
  return null;
}

function mistakeIn(text: string, summary: RunSummary, isDown: boolean): string | null {
  if (/\{\{|undefined|headline\./.test(text)) return 'a part of the text is missing';
  if (isDown && !UNAVAILABLE.test(text)) return 'it does not begin with the unavailability';
  if (isDown && HEALTHY.test(text)) return 'it reports health';
  const outage = longestOutage(summary.availability.outages.filter(({ isOver }) => !isOver));
  if (lengthUs(outage) > 0 && !text.includes(` for ${formatDuration(lengthUs(outage))}.`))
    return 'it lacks the length of the outage';
  const { lost, atRisk } = summary.ledger;
  if (lost + atRisk === 0) return null;
  const at = text.indexOf(`${formatInteger(lost || atRisk)} acknowledged write`);
  if (at < 0 || (atRisk > 0 && !text.includes('at risk'))) return 'it lacks the unsafe writes';
  return at > 0 && !isDown ? 'it does not begin with the unsafe writes' : null;
}
