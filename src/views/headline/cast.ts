import { factsOfNow } from '../../store/nodeFacts.ts';
import { runStore } from '../../store/run.ts';
import { castOf, type Cast } from '../../sentences/headline/headlineWords.ts';

/**
 * Looks up the node names and slot ranges of the current run, which are inserted into the status
 * headline's sentences.
 */
export function currentCast(): Cast {
  return castOf(runStore.getState().summary, factsOfNow());
}
