/**
 * Builds the warning that a master could not be failed over if it went down now, with the reason
 * and the setting or action that fixes it.
 */
import { formatDuration } from '../../charts/time/formatTime.ts';
import type { T } from '../../i18n/useT.ts';
import type { ExposedMaster } from '../../protocol/Summary.ts';
import { CAUSE_ROWS } from '../../protocol/causes/causes.table.ts';
import { preventionFor } from '../../sentences/diagnosis/causeAdvice.ts';
import { describeCause, type TranslateCause } from '../../sentences/diagnosis/describeCause.ts';
import { joinSentences } from '../labels/joinSentences.ts';

/** Maximum number of additional at-risk masters that the warning lists by name. */
const NAMED_MAX = 5;

export function exposedSentence(
  { id, masters, node, sentinel, ageUs, ...facts }: ExposedMaster,
  nameOf: (node: number) => string,
  t: T,
): string {
  const translate: TranslateCause = (key, params) => t(key, params);
  const [first = -1, ...others] = masters;
  const age = formatDuration(Math.max(0, ageUs));
  const about = {
    ...facts,
    age,
    node: nameOf(node),
    master: nameOf(first),
    sentinel: nameOf(sentinel),
  };
  const { stops } = CAUSE_ROWS[id];
  const isReplicas = stops === 'election' || stops === 'promotion';
  const key = isReplicas ? 'phases.exposedReplica' : 'phases.exposed';
  const opening = t(key, { ...about, reason: describeCause(translate, id, about) });
  const names = others.slice(0, NAMED_MAX).map(nameOf).join(t('failover.comma'));
  const more = others.length > NAMED_MAX ? `${names}, …` : names;
  const sentence =
    others.length === 0 ? opening : t('phases.causeMore', { sentence: opening, names: more });
  return joinSentences([sentence, preventionFor(translate, id, about)]);
}
