/** Describes the outcome of one run. */
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatClock, formatDuration } from '../../../../model/base/formatTime.ts';
import type { Question } from '../../../../model/formats/questions/Question.ts';
import { passwordsOf } from '../../../../model/formats/questions/redactQuestion.ts';
import { redact } from '../../../../model/formats/redact.ts';
import type { T } from '../../../../text/i18n/translate.ts';
import { translateCode } from '../../shared/language/useT.ts';
import type { RunMetrics } from '../../../../model/protocol/Measuring.ts';
import type { RequestError } from '../../../../model/protocol/messages.ts';
import { describeInputError } from '../../shared/labels/describeInputError.ts';
import {
  describeChoice,
  formatWithUnit,
} from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import type { DotAddress } from '../../../store/manyRuns/manyRunsStore.ts';

export function describeRun(t: T, metrics: RunMetrics): string {
  const { isFailing, outageUs, endUs, lost, atRisk, failedOrBlocked: unwritten } = metrics;
  const { unservedPercent = 0, evictedKeys = 0, staleReads = 0 } = metrics.traffic ?? {};
  const parts = [
    isFailing && t('runs.runNotBack', { at: formatClock(endUs, 1e6) }),
    !isFailing && outageUs > 0 && t('runs.runOutage', { outage: formatDuration(outageUs) }),
    metrics.unnecessaryFailovers > 0 && t('runs.runReplaced'),
    lost > 0 &&
      t('runs.runLost', { lost: formatInteger(lost), reason: describeLossReason(metrics) }),
    atRisk > 0 && t('runs.runAtRisk', { atRisk: formatInteger(atRisk) }),
    unwritten > 0 && t('runs.runUnwritten', { unwritten: formatInteger(unwritten) }),
    unservedPercent > 0 &&
      t('runs.runUnserved', { share: formatWithUnit(t, 'unservedPercent', unservedPercent) }),
    evictedKeys > 0 && t('runs.runEvicted', { keys: formatInteger(evictedKeys) }),
    staleReads > 0 && t('runs.runStale', { reads: formatInteger(staleReads) }),
  ].filter((part) => part !== false);
  return parts.length === 0 ? t('runs.runHarmless') : parts.join(' · ');
}

/** Names a run by its choice and its seed, and describes its outcome. */
export function describeAddress(
  t: T,
  many: ManyRuns,
  { choice, inCase, seed }: DotAddress,
): string {
  const run = many.played(choice, inCase).find((one) => one.seed === seed);
  return t('runs.pickedRun', {
    choice: describeChoice(t, many.question.choices[choice] ?? ''),
    seed,
    outcome: run ? describeRun(t, run.metrics) : '',
  });
}

/** Describes why a run lost writes, using the same text as the Clients panel. */
export function describeLossReason({ lossReason: reason }: RunMetrics): string {
  if (reason === null) return '';
  return translateCode(
    `clients.loss${reason.charAt(0).toUpperCase()}${reason.slice(1)}`,
    {},
    reason,
  );
}

export function describeError(error: RequestError, question: Question): string {
  return redact(describeInputError(error), passwordsOf(question));
}
