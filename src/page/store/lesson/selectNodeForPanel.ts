import type { LessonState } from '../../../content/lessons/LessonState.ts';
import { selectNode, selectionStore } from '../selection.ts';
import type { Workspace } from '../session/session.ts';

/** Selects a node if the step shows a side panel, because the panel describes the selected node. */
export function selectNodeForPanel(workspace: Workspace, { lesson, at }: LessonState): void {
  const look = lesson.steps[at]?.look;
  const hasPanel = look !== undefined && look !== 'timeout';
  if (hasPanel && selectionStore.get(workspace.session).node === null)
    selectNode(workspace.session, 0);
}
