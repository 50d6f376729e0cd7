/** The headline of Compare: how the outcome of run 2 differs from that of run 1. */
import { formatDuration } from '../../charts/time/formatTime.ts';
import type { T } from '../../i18n/useT.ts';
import type { Both } from '../../protocol/RunPair.ts';
import { soleDifference } from './describePair.ts';
import { outageMs } from './outcomeRows.ts';
import { observedUs, type Side } from './readSide.ts';

export function describeOutcome(t: T, sides: Both<Side>): string {
  const [{ outcome: from, promotions: before }, { outcome: to, promotions }] = sides;
  const [lost, atRisk] = [to.lost - from.lost, to.atRisk - from.atRisk];
  const clauses = [
    promotions !== before && t('compare.failovers', { count: promotions, before }),
    describeOutage(t, sides),
    lost !== 0 && t(lost > 0 ? 'compare.moreLost' : 'compare.fewerLost', { count: Math.abs(lost) }),
    lost === 0 && to.lost > 0 && t('compare.sameLost', { count: to.lost }),
    atRisk !== 0 &&
      t(atRisk > 0 ? 'compare.moreAtRisk' : 'compare.fewerAtRisk', { count: Math.abs(atRisk) }),
  ].filter((clause) => clause !== false);
  const last = clauses.pop();
  const outcome =
    clauses.length === 0
      ? last
      : t('compare.and', { first: clauses.join(t('compare.comma')), last });
  // A setting is not named as the cause if an input took effect in only one of the runs.
  const [first, second] = sides.map(({ rejections }) =>
    rejections.map(({ input }) => input).join(),
  );
  const setting = first === second ? soleDifference(t, sides) : null;
  return setting === null
    ? t('compare.inVariant', { outcome })
    : t('compare.withSetting', { setting, outcome });
}

function describeOutage(t: T, sides: Both<Side>): string {
  const [first, second] = sides;
  const after = formatDuration(observedUs(sides));
  if (second.isFailing)
    return t(first.isFailing ? 'compare.bothFailing' : 'compare.variantFailing', { after });
  if (first.isFailing) return t('compare.baselineFailing', { after });
  const ms = outageMs(second) - outageMs(first);
  if (ms === 0) return t(outageMs(first) === 0 ? 'compare.noOutage' : 'compare.sameOutage');
  return t(ms > 0 ? 'compare.longerOutage' : 'compare.shorterOutage', { by: formatChange(ms) });
}

function formatChange(ms: number): string {
  const text = Math.abs(ms) < 1_000 ? `${Math.abs(ms)} ms` : formatDuration(Math.abs(ms) * 1_000);
  return text.replaceAll(' ', '\u00a0');
}
