import { withoutMeasurements } from '../../analysis/headline/headline.ts';
import type { T } from '../../i18n/useT.ts';
import { formatHeadline, type Story } from '../../sentences/headline/headlineWords.ts';
import { currentCast } from './cast.ts';
import type { HeadlineText } from './HeadlineRow.tsx';
import { headlineNow } from './useHeadline.ts';

/** Returns the open run's headline, with a way to update it if it has running measurements. */
export function headlineText(t: T, story?: Story): HeadlineText {
  const read = (): string => formatHeadline(headlineNow(), currentCast(), t, story);
  const stage = formatHeadline(withoutMeasurements(headlineNow()), currentCast(), t, story);
  const { outage, atRisk, lost, lagging, fullSync, rollout, restarts } = headlineNow();
  const isRunning =
    outage !== null ||
    atRisk + lost > 0 ||
    lagging !== null ||
    fullSync?.isOver === false ||
    Boolean(rollout?.stalledUs) ||
    restarts.some(({ inUs }) => inUs !== null);
  return { text: read(), ...(isRunning && { running: { read, stage } }) };
}
