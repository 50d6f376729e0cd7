import { momentsStore } from '../../store/time/moments.ts';
import { slowMotionStore } from '../../store/time/slowMotion.ts';
import { offersMoments } from '../../store/time/offersMoments.ts';
import { stepMoment } from '../../store/time/stepMoments.ts';
import { isPast, resumeFromNow } from '../../store/time/toNow.ts';
import type { RunSession } from '../../store/session/session.ts';
import { perRun } from '../../store/session/scoped.ts';

/** Counts the presses that found no further moment. */
const pressesOf = perRun(() => ({ fruitless: 0 }));

/**
 * Handles a clicker's key outside a lesson. It goes to the next or the previous moment. After the last
 * one, it returns to the present, and there it presses the headline's main button.
 */
export async function stepByClicker(
  session: RunSession,
  isBack: boolean,
  pressMain: () => void,
): Promise<void> {
  const presses = pressesOf(session);
  // The main button of a slow motion goes to the next moment without pausing.
  const isSlow = slowMotionStore.get(session.workspace).segments.length > 0;
  const { branches } = session.state;
  const isIdle =
    momentsStore.get(session).moments.length < 2 &&
    branches.every(({ inputs }) => inputs.length === 0);
  if (!offersMoments(session) || isIdle || (isSlow && !isBack))
    return isBack ? undefined : pressMain();
  const before = presses.fruitless;
  // Presses that were waiting for a fruitless search must not repeat the main button's action.
  if ((await stepMoment(session, isBack)) || isBack || presses.fruitless !== before) return;
  presses.fruitless++;
  if (isPast(session.state)) await resumeFromNow(session);
  else pressMain();
}
