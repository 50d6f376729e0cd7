import { isMasterUp } from '../../analysis/story/storyNodes.ts';
import { factsOfNow } from '../../store/nodeFacts.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { runStore } from '../../store/run.ts';
import type { Cast } from './storyWords.ts';

/**
 * Looks up the node names and slot ranges of the current run, which are inserted into the status
 * headline's sentences.
 */
export const CAST: Cast = {
  nameOf,
  slotsOf: (node) =>
    runStore.getState().summary?.slots?.ranges.filter(({ owner }) => owner === node) ?? [],
  isReadOnly: () => runStore.getState().summary?.clients.isReadOnly === true,
  successorOf: (node) => {
    const cards = runStore.getState().summary?.nodes ?? [];
    return factsOfNow().findIndex(
      (one, at) => isMasterUp(one) && cards[at]?.shard === cards[node]?.shard,
    );
  },
};
