/**
 * Checks that the headline and EXPLAIN begin with any outage, and never show health while a shard is
 * unavailable, an outage is ongoing, or writes are lost or at risk.
 */
import { toneOf } from '../../../src/analysis/runs/headline/toneOf.ts';
import { formatInteger } from '../../../src/model/base/formatQuantity.ts';
import { explainWords } from '../../../src/text/sentences/explainWords.ts';
import { castOf } from '../../../src/text/sentences/headline/Cast.ts';
import {
  formatHeadline,
  formatWithPhaseFirst,
} from '../../../src/text/sentences/headline/headlineWords.ts';
import { nodeEnglish } from '../../../src/text/sentences/nodeEnglish.ts';
import { isUnfinished, wrongLength } from './judgeHeadline.ts';
import type { ShownHeadline } from './readHeadline.ts';

const HEALTHY = /network links are up|no outage|still serves|still available/;
const REPEATED_RISK = /(?:is|are) at risk.*(?:is|are) at risk/;
const UNAVAILABLE =
  /^[^.]*(?:have been (?:failing|blocked|unavailable)|would fail|are starting|have an outage|cluster is down)/;

/** On the page, the present phase of a failover may precede its outage. */
function beginsWithOutage(text: string, { headline, summary }: ShownHeadline): boolean {
  const hasPhaseFirst =
    text === pageHeadline({ headline, summary }) &&
    text !== formatHeadline(headline, castOf(summary), nodeEnglish());
  return UNAVAILABLE.test(hasPhaseFirst ? text.slice(text.indexOf('. ') + 2) : text);
}

export function pageHeadline({
  headline,
  summary,
}: Pick<ShownHeadline, 'headline' | 'summary'>): string {
  return formatWithPhaseFirst(headline, castOf(summary), nodeEnglish());
}

/** Returns what the page or EXPLAIN hides about the present, or null if they hide nothing. */
export function checkPresent(shown: ShownHeadline): string | null {
  const { summary, nodes } = shown;
  const { writes, reads, outages, startupEndUs } = summary.availability;
  const isOngoing = outages.some(({ isOver }) => !isOver);
  const isDown = isOngoing || writes.length + reads.length > 0;
  const { lost, atRisk } = summary.ledger;
  if ((isDown || lost + atRisk > 0) && toneOf(summary) === 'safe') return 'the tone is safe';
  const { state, causes } = explainWords({ summary, nodes }, null, nodeEnglish());
  if (isDown && causes.length === 0) return 'EXPLAIN lists no cause';
  if (isOngoing && causes.every(({ severity }) => severity !== 'error'))
    return 'EXPLAIN lists no error';
  // During the startup, a failover or a split brain comes first, because the startup is no outage.
  const mustLead =
    !isUnfinished(shown.headline.lead) && (isOngoing || (isDown && !startupEndUs.includes(-1)));
  for (const [where, text] of Object.entries({ headline: pageHeadline(shown), EXPLAIN: state })) {
    if (/\{\{|undefined|headline\.| –[ :.,]/.test(text)) return `${where} lacks a part: ${text}`;
    if (mustLead && !beginsWithOutage(text, shown))
      return `${where} does not begin with the outage: ${text}`;
    if (REPEATED_RISK.test(text)) return `${where} repeats the writes at risk: ${text}`;
    if (isDown && HEALTHY.test(text)) return `${where} reports health: ${text}`;
  }
  const isListed =
    lost + atRisk === 0 || state.includes(`${formatInteger(lost || atRisk)} acknowledged write`);
  return isListed ? wrongLength(pageHeadline(shown)) : `EXPLAIN lacks the unsafe writes: ${state}`;
}
