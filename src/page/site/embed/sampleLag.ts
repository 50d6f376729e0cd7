import { readLagSnapshot } from '../../store/passedLag.ts';
import type { Workspace } from '../../store/session/session.ts';
import { lagSamplesOf } from '../../views/shared/runData/lagSamples.ts';

/** More lines cannot be told apart. */
const LINES_MAX = 8;

/**
 * Records the lag in each run that a figure opens.
 *
 * @returns a function that lists the nodes that have been replicas so far
 */
export function sampleLag(workspace: Workspace): () => readonly number[] {
  const replicas = new Set<number>();
  const start = (): void => {
    lagSamplesOf(workspace.session);
    workspace.session.frames.listen((frame) => {
      for (const [node, lag] of readLagSnapshot(frame).nodes.entries())
        if (lag !== null) replicas.add(node);
    });
  };
  start();
  workspace.onOpen(start);
  return () => [...replicas].slice(0, LINES_MAX);
}
