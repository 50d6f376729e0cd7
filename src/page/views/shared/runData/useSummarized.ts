import { useMemo } from 'react';
import { memoizeLast } from '../../../../model/base/memoizeLast.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import { factsOfNow, useNodeFacts, type NodeFacts } from '../../../store/nodeFacts.ts';
import type { RunState } from '../../../store/run.ts';
import { shareUnchanged } from '../../../store/shareUnchanged.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

type Derive<T> = (summary: RunSummary, nodes: readonly NodeFacts[]) => T;

/**
 * Derives plain data from the simulation's status summary and node states, and re-renders only when
 * the derived data changes.
 *
 * @param derive must be the same function object on every render
 * @returns null until both the summary and the node states are available
 */
export function useSummarized<T>(derive: Derive<T>): T | null {
  const session = useSession();
  useNodeFacts();
  return useRun(useMemo(() => selectorOf(session, derive), [session, derive]));
}

function selectorOf<T>(session: RunSession, derive: Derive<T>): (run: RunState) => T | null {
  const keep = memoizeLast<T | null>();
  let previous: T | null = null;
  return ({ summary }) => {
    const nodes = factsOfNow(session);
    return keep([summary, nodes], () => {
      // Keep the previous result while the node states and the status summary have different node
      // counts. This happens briefly when another run is opened or a node is added.
      if (summary?.nodes.length !== nodes.length) return previous;
      return (previous = shareUnchanged(previous, derive(summary, nodes)));
    });
  };
}
