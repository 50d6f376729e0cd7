import type { T } from '../shared/language/useT.ts';
import {
  formatHeadline,
  formatWithPhaseFirst,
  withoutMeasurements,
} from '../../../text/sentences/headline/headlineWords.ts';
import { currentCast } from './cast.ts';
import type { HeadlineText } from './HeadlineRow.tsx';
import { headlineNow } from './useHeadline.ts';
import type { RunSession } from '../../store/session/session.ts';

/**
 * Returns the open run's headline, with a way to update it if it has measurements.
 *
 * @param event see `formatHeadline`
 */
export function headlineText(session: RunSession, t: T, event?: string): HeadlineText {
  const format = (words: T): string =>
    event === undefined
      ? formatWithPhaseFirst(headlineNow(session), currentCast(session), words)
      : formatHeadline(headlineNow(session), currentCast(session), words, event);
  const read = (): string => format(t);
  const stage = format(withoutMeasurements(t));
  const text = read();
  return { text, ...(text !== stage && { running: { read, stage } }) };
}
