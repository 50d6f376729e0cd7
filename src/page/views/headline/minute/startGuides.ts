/** Starts the first minute or the replay of a lost write, whose code the first screen does not need. */
import { lazyPart } from '../../../ui/lazy.tsx';
import type { RunSession } from '../../../store/session/session.ts';

const firstMinute = lazyPart(() => import('../../../store/you/firstMinute.ts'));
const lossReplay = lazyPart(() => import('../../../store/you/lossReplay.ts'));

export function startLesson(session: RunSession): void {
  void firstMinute.fetch().then(() => firstMinute.now()?.startFirstMinute(session));
}

export function startLossReplay(session: RunSession): void {
  void lossReplay.fetch().then(() => lossReplay.now()?.replayLoss(session));
}
