/** Puts a verdict into words, for *What would have helped?* and for Test. */
import type { HarmChange, HarmVerdict } from '../../../analysis/runs/trial/compareHarm.ts';
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import { formatDuration } from '../../../model/base/formatTime.ts';
import { joinSentences } from '../../../text/sentences/joinSentences.ts';
import type { T } from '../shared/language/useT.ts';

function isEndOfOutage({ kind, before }: HarmChange): boolean {
  return kind === 'outage' && before === Infinity;
}

/** The most serious harm that fell, after the end of an outage that did not end without the change. */
export function listMainGains(fell: readonly HarmChange[]): readonly HarmChange[] {
  return [...new Set([...fell.filter(isEndOfOutage), ...fell.slice(0, 1)])];
}

/** A change that helps is named by its main gains. */
export function nameVerdict(t: T, { kind, fell }: HarmVerdict): string {
  if (kind !== 'helps') return t(`helped.verdict_${kind}`);
  const nameGain = (change: HarmChange): string => {
    if (isEndOfOutage(change)) return t('helped.helps_neverServed');
    const isLossGone = change.kind === 'loss' && change.after === 0;
    return t(`helped.helps_${isLossGone ? 'noLoss' : change.kind}`);
  };
  return joinSentences([...new Set(listMainGains(fell).map(nameGain))]);
}

/** Says which harms fell and which rose, and by how much. */
export function describeChanges(t: T, { fell, rose }: Pick<HarmVerdict, 'fell' | 'rose'>): string {
  return joinSentences([...fell, ...rose].map((change) => describeChange(t, change)));
}

function describeChange(t: T, { kind, before, after }: HarmChange): string {
  if (kind === 'neverServed') return t(after > before ? 'helped.neverServed' : 'helped.nowServed');
  const format = (amount: number): string => {
    if (kind !== 'outage') return formatInteger(amount);
    return amount === 0 ? '0 s' : formatDuration(amount);
  };
  const open = kind === 'loss' ? kind : 'outage';
  if (before === Infinity) return t(`helped.ends_${open}`, { after: format(after) });
  if (after === Infinity) return t(`helped.endless_${open}`);
  const amounts = { harm: t(`helped.harm_${kind}`), before: format(before), after: format(after) };
  return t(after < before ? 'helped.falls' : 'helped.rises', amounts);
}
