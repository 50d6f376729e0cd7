/** Turns an application's reports into text. The program's own words always appear in quotation marks. */
import { unreachable } from '../../base/assert.ts';
import { formatDuration } from '../../charts/time/formatTime.ts';
import type { T } from '../../i18n/translate.ts';
import {
  APPLICATION_LIMITS,
  type ApplicationSummary,
  type ProgramError,
  type RequestReport,
  type StepMark,
  type Violation,
  type ViolationCause,
} from '../../protocol/Application.ts';

export function describeVerdict(
  t: T,
  {
    verdict,
    phase,
    checked,
    violationCount,
  }: Pick<ApplicationSummary, 'verdict' | 'phase' | 'checked' | 'violationCount'>,
): string {
  if (verdict === 'failed')
    return t(phase === 'stopped' ? 'application.stopped' : 'application.checkFailed');
  return t(`application.${verdict}`, { count: verdict === 'broken' ? violationCount : checked });
}

export function describeViolation(t: T, { message }: Pick<Violation, 'message'>): string {
  return t('application.violation', { message: toQuotable(message) });
}

/** Returns an empty text if the requests show no cause. */
export function describeViolationCause(
  t: T,
  cause: ViolationCause | null,
  nameOf: (node: number) => string,
): string {
  if (cause === null) return '';
  const key = 'key' in cause ? toQuotable(cause.key) : '';
  switch (cause.kind) {
    case 'lostWrite':
    case 'missingWrite':
    case 'staleRead':
      return t(`application.cause_${cause.kind}`, {
        key,
        writer: nameOf(cause.writer),
        reader: nameOf(cause.reader),
      });
    case 'lostReply':
      return t('application.cause_lostReply', { key, node: nameOf(cause.node) });
    case 'paused':
      return t('application.cause_paused', {
        request: cause.request,
        pause: formatDuration(cause.pausedUs),
      });
    case 'race':
      return t('application.cause_race', { key });
    default:
      return unreachable(cause);
  }
}

export function describeProgramError(t: T, { text: own, line, limit }: ProgramError): string {
  const text =
    limit === undefined
      ? t('application.quoted', { text: toQuotable(own) })
      : t(`application.limit_${limit}`, { total: APPLICATION_LIMITS[limit] });
  return line === null ? text : t('application.atLine', { line, text });
}

export function describeMark(t: T, mark: StepMark | null): string {
  return mark === null ? '' : t(`application.mark_${mark}`);
}

export function nameRequest(t: T, { number }: Pick<RequestReport, 'number'>): string {
  return number === 0 ? 'setup' : t('application.request', { number });
}

/** Keeps a program's text on one line, and prevents it from closing the quotation. */
function toQuotable(text: string): string {
  return text.replaceAll(/\s+/g, ' ').replaceAll(/[“”]/g, "'");
}
