import { useMemo } from 'react';
import type { RunSummary } from '../protocol/Summary.ts';
import { factsOfNow, useNodeFacts, type NodeFacts } from '../store/nodeFacts.ts';
import { useRun, type RunState } from '../store/run.ts';
import { shareUnchanged } from '../store/shareUnchanged.ts';
import { memoizeLast } from './large/largeClusterNow.ts';

type Derive<T> = (summary: RunSummary, nodes: readonly NodeFacts[]) => T;

/**
 * Derives plain data from each summary and its node states, and re-renders only when that data
 * changes.
 *
 * @param derive must keep its identity between renders
 * @returns null until both are available
 */
export function useSummarized<T>(derive: Derive<T>): T | null {
  useNodeFacts();
  return useRun(useMemo(() => selectorOf(derive), [derive]));
}

function selectorOf<T>(derive: Derive<T>): (run: RunState) => T | null {
  const keep = memoizeLast<T | null>();
  let previous: T | null = null;
  return ({ summary }) => {
    const nodes = factsOfNow();
    return keep([summary, nodes], () => {
      // Keep the previous result while the node states and the summary describe different sets of
      // nodes, which happens when another run is being opened or a node is being added.
      if (summary?.nodes.length !== nodes.length) return previous;
      return (previous = shareUnchanged(previous, derive(summary, nodes)));
    });
  };
}
