/** Moves the run along a message, and on to the next message with news. */
import { SECOND_US } from '../../../../../model/base/timeUnits.ts';
import type { CapturedMessage } from '../../../../../model/protocol/Capture.ts';
import { requestOrNotify } from '../../../../store/actions.ts';
import { historyKeyOf } from '../../../../store/run.ts';
import { isMotionReduced } from '../../../../store/settings.ts';
import { reachedMessage, selectMessage } from '../meshSelection.ts';
import { doneUsOf } from '../showMessages.ts';
import type { RunSession } from '../../../../store/session/session.ts';

const GLIDE_S = 0.8;
/** The search for news looks this far ahead, in parts. */
export const SEARCH_US = 30 * SECOND_US;
const SEARCH_STEP_US = 3 * SECOND_US;

/** Plays until the message has been read, or has reached the end of its way. */
export async function followToEnd(session: RunSession, message: CapturedMessage): Promise<void> {
  const untilUs = doneUsOf(message);
  if (isMotionReduced()) await requestOrNotify(session, 'transport.seek', { atUs: untilUs });
  else
    await requestOrNotify(session, 'transport.glide', {
      legs: [{ untilUs, seconds: GLIDE_S }],
      stops: true,
    });
}

/** Selects a message, and pauses the run while that message is on its way. */
export async function showOnItsWay(session: RunSession, message: CapturedMessage): Promise<void> {
  selectMessage(session, message);
  await requestOrNotify(session, 'transport.seek', { atUs: onItsWayUs(message) });
}

function onItsWayUs({ sentUs, endUs, heldUs }: CapturedMessage): number {
  return Math.ceil(sentUs + ((heldUs >= 0 ? heldUs : endUs) - sentUs) / 4);
}

/** @returns false if no node learns anything new within `SEARCH_US` */
export function showNextNews(session: RunSession): Promise<boolean> {
  return showNews(session, 1);
}

export function showPreviousNews(session: RunSession): Promise<boolean> {
  return showNews(session, -1);
}

async function showNews(session: RunSession, direction: 1 | -1): Promise<boolean> {
  const history = historyKeyOf(session.state);
  const selected = reachedMessage(session);
  const nowUs = originUs(session, selected, direction);
  const distanceUs = (message: CapturedMessage): number => direction * (shownUs(message) - nowUs);
  for (let searchedUs = 0; searchedUs < SEARCH_US; searchedUs += SEARCH_STEP_US) {
    const toUs = direction > 0 ? nowUs + searchedUs + SEARCH_STEP_US : nowUs - searchedUs;
    if (toUs <= 0) break;
    const gossip = { use: 'search', routineOf: [] } as const;
    const answer = await session.ask('messages.capture', {
      fromUs: Math.max(0, toUs - SEARCH_STEP_US),
      // Going back, the capture must also have the arrival of a message that is still on its way.
      toUs: direction > 0 ? toUs : toUs + SECOND_US,
      nodes: [],
      gossip,
    });
    if (!answer.ok || history !== historyKeyOf(session.state)) return true;
    const [next] = (answer.value?.messages ?? [])
      .filter((one) => one.news.length > 0 && one.id !== selected?.id && distanceUs(one) > 0)
      .toSorted((a, b) => distanceUs(a) - distanceUs(b));
    if (next === undefined) continue;
    selectMessage(session, next);
    await requestOrNotify(session, 'transport.seek', { atUs: shownUs(next) });
    return true;
  }
  return false;
}

/** The search begins at the selected message, because the store's clock lags behind the seek to it. */
function originUs(
  session: RunSession,
  selected: CapturedMessage | null,
  direction: 1 | -1,
): number {
  const { nowUs } = session.state.transport;
  if (selected === null) return nowUs;
  return direction > 0 ? Math.max(nowUs, shownUs(selected)) : shownUs(selected);
}

/** A message that has waited for a paused node is shown when that node reads it. */
function shownUs(message: CapturedMessage): number {
  return message.readUs - message.sentUs > SECOND_US ? message.readUs : onItsWayUs(message);
}
