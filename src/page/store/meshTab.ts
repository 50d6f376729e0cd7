import { isRemoved, isSentinel } from '../../model/protocol/deployment.ts';
import { FEW_NODES_MAX } from '../../model/protocol/Frame.ts';
import { EMBEDDING } from './embedding.ts';
import { isLessonOpen, lessonStore } from './lesson/lesson.ts';
import { isClusterRun, type RunState } from './run.ts';
import type { Workspace } from './session/session.ts';

/** The tab that has the run's mesh. Null if the run has no mesh, or if the page has no tabs now. */
export function meshTabOf(workspace: Workspace, run: RunState): 'gossip' | 'sentinels' | null {
  const nodes = run.summary?.nodes ?? [];
  const hasTabs = EMBEDDING === null && !isLessonOpen(lessonStore.get(workspace));
  if (!hasTabs || nodes.length > FEW_NODES_MAX) return null;
  if (isClusterRun(run)) return 'gossip';
  return nodes.some((node) => isSentinel(node) && !isRemoved(node)) ? 'sentinels' : null;
}
