/** The warnings about data and unsafe states, which the headline and EXPLAIN share. */
import type { Headline } from '../../analysis/headline/headline.ts';
import { formatBytes, formatInteger } from '../../charts/formatQuantity.ts';
import { formatDuration } from '../../charts/time/formatTime.ts';
import type { T } from '../../i18n/translate.ts';
import { CAUSE_ROWS } from '../../protocol/causes/causes.table.ts';
import type { Hazard, LaggingReplica } from '../../protocol/Hazard.ts';
import type { ExposedMaster } from '../../protocol/Summary.ts';
import { causeTranslator, describeCause, type CauseFacts } from '../diagnosis/describeCause.ts';
import type { Cast } from './Cast.ts';
import { formatNames } from './formatNames.ts';

/** Counts the writes that are lost or at risk. It is empty if every write is safe. */
export function describeUnsafeWrites({ lost, atRisk }: Headline, t: T): string {
  const about = { lost: formatInteger(lost), atRisk: formatInteger(atRisk) };
  if (lost > 0 && atRisk > 0) return t('headline.dataBoth', { ...about, count: lost });
  if (lost > 0) return t('headline.dataLost', { ...about, count: lost });
  return atRisk > 0 ? t('headline.dataAtRisk', { ...about, count: atRisk }) : '';
}

export function describeHazard({ id, nodes, master, successor }: Hazard, cast: Cast, t: T): string {
  const { nameOf } = cast;
  return t(`headline.hazard_${id}`, {
    names: formatNames(nodes, nameOf, t),
    count: nodes.length,
    master: nameOf(master),
    successor: nameOf(successor),
  });
}

export function factsOfExposed(exposed: ExposedMaster, nameOf: Cast['nameOf']): CauseFacts {
  const { masters, node, sentinel, ageUs, name, have, need, keys } = exposed;
  const age = formatDuration(Math.max(0, ageUs));
  const names = {
    node: nameOf(node),
    master: nameOf(masters[0] ?? -1),
    sentinel: nameOf(sentinel),
  };
  return { ...names, age, name, have, need, keys };
}

/** Says that masters could not be failed over if they went down now, and why. */
export function describeExposed(exposed: ExposedMaster, { nameOf }: Cast, t: T): string {
  const { id, masters } = exposed;
  const about = { names: formatNames(masters, nameOf, t), count: masters.length };
  if (id === 'noReplica') return t('headline.exposedAlone', about);
  const facts = factsOfExposed(exposed, nameOf);
  const reason = describeCause(causeTranslator(t), id, facts);
  const { stops } = CAUSE_ROWS[id];
  const isOfReplica = stops === 'election' || stops === 'promotion';
  const key = isOfReplica ? 'headline.exposedReplica' : 'headline.exposed';
  return t(key, { ...about, node: facts.node, reason });
}

export function describeLag(lag: LaggingReplica, { nameOf }: Cast, t: T): string {
  return t('headline.lag', {
    node: nameOf(lag.node),
    master: nameOf(lag.master),
    time: formatDuration(lag.us),
    bytes: formatBytes(lag.bytes),
  });
}

/** Describes a long full sync that is running or, if nothing else has happened since, has ended. */
export function describeFullSync(headline: Headline, { nameOf }: Cast, t: T): string {
  const { fullSync, downtime, code } = headline;
  if (fullSync === null) return '';
  const { node, master, isOver, lengthUs } = fullSync;
  const about = { node: nameOf(node), master: nameOf(master), length: formatDuration(lengthUs) };
  if (isOver)
    return downtime === null && (code === 'whole' || code === 'rejoined')
      ? t('headline.fullSyncOver', about)
      : '';
  return t('headline.fullSync', about);
}
