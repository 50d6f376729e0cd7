/** The headline's sentences about rollouts and automatic restarts. */
import type { Headline } from '../../analysis/headline/headline.ts';
import type { RestartNote } from '../../analysis/headline/restartNotes.ts';
import type { RolloutReport } from '../../analysis/headline/rolloutReport.ts';
import { formatCountdown, formatDuration } from '../../charts/time/formatTime.ts';
import type { T } from '../../i18n/translate.ts';
import { SERVER_LABELS } from '../../protocol/servers/serverNames.ts';
import type { Cast } from './Cast.ts';
import { formatNames } from './formatNames.ts';

/** States a rollout's progress, its part in an ongoing outage, and what holds it up. */
export function describeRollout(rollout: RolloutReport, cast: Cast, t: T): readonly string[] {
  const { nameOf } = cast;
  const { kind, state, unit, done, total, awaited, stalledUs, failedHandover, stoppedNow } =
    rollout;
  const progress = t(`headline.rollout_${state === 'replaced' ? 'done' : state}`, {
    rollout:
      rollout.server === undefined
        ? t(`headline.rolloutKind_${kind}`)
        : t('headline.rolloutKind_upgrade', { server: SERVER_LABELS[rollout.server] }),
    progress: t(`headline.progress_${unit}`, {
      count: total,
      done,
      verb: t('headline.areDone', { count: done }),
    }),
  });
  const about = { names: formatNames(awaited, nameOf, t), count: awaited.length };
  return [
    progress,
    stoppedNow.length === 0 ? '' : withReason(describeStops(stoppedNow, cast, t), null, t),
    failedHandover < 0 ? '' : t('headline.rolloutHalted', { name: nameOf(failedHandover) }),
    stalledUs === null ? '' : t('headline.rolloutStalled', { length: formatCountdown(stalledUs) }),
    awaited.length === 0 ? '' : t('headline.rolloutWaits', about),
  ];
}

/** Sums up the outages of a rollout. It claims that there was none only if nothing is wrong now. */
export function describeRolloutOutages(headline: Headline, cast: Cast, t: T): string {
  const { rollout, downtime, lost, atRisk, hazards, restarts, versionWarnings } = headline;
  if (rollout === null || rollout.outages === null) return '';
  const { count, totalUs, stoppedMasters } = rollout.outages;
  const warnings = hazards.length + restarts.length + versionWarnings.length;
  const isCalm = downtime === null && lost + atRisk + warnings === 0;
  if (count === 0) return isCalm && rollout.state === 'done' ? t('headline.noOutage') : '';
  const what = t(`headline.${cast.judgedBy ?? 'writes'}`);
  const outages = t('headline.rolloutOutages', { what, count, length: formatDuration(totalUs) });
  const reason = stoppedMasters.length === 0 ? null : describeStops(stoppedMasters, cast, t);
  return withReason(outages, reason, t);
}

function describeStops(masters: readonly number[], { nameOf }: Cast, t: T): string {
  return t('headline.stoppedMaster', {
    names: formatNames(masters, nameOf, t),
    count: masters.length,
  });
}

export function describeRestart(note: RestartNote, { nameOf }: Cast, t: T): string {
  const { state, nodes, supervisor, reason, inUs } = note;
  const about = {
    names: formatNames(nodes, nameOf, t),
    count: nodes.length,
    supervisor: t(`headline.supervisor_${supervisor}`),
    time: formatCountdown(inUs ?? 0),
  };
  const why = reason === null ? null : t(`headline.end_${reason}`, about);
  const sentence = withReason(t(`headline.restart_${state}`, about), why, t);
  return state === 'looping' && inUs !== null
    ? `${sentence} ${t('headline.nextRestart', about)}`
    : sentence;
}

function withReason(clause: string, reason: string | null, t: T): string {
  return t(reason === null ? 'headline.sentence' : 'headline.because', { clause, reason });
}
