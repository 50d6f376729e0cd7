/** Decides whether the page shows the controls that start operations. */
import { hasPart, shownAt } from '../../model/formats/lessons/stepParts.ts';
import { behaviourOf } from './behaviourOf.ts';
import { EMBEDDING } from './embedding.ts';
import { isLessonOpen, lessonStore, useLesson, type OpenLesson } from './lesson/lesson.ts';
import type { RunState } from './run.ts';
import type { RunSession, Workspace } from './session/session.ts';
import { useRun, useSession, useWorkspace } from './session/context.ts';

/** A lesson has the controls if its step names the part `add`, and a challenge never has them. */
export function offersOperations(
  workspace: Workspace,
  open: OpenLesson = lessonStore.get(workspace),
): boolean {
  if (!isLessonOpen(open)) return open.stepParts === null || hasPart(open.stepParts, 'add');
  const { state } = open;
  if (state === null || state.lesson.challenge !== undefined) return false;
  return hasPart(shownAt(state.lesson, state.at), 'add');
}

/**
 * Whether nodes can be added. The page cannot open a TCP port for a new node of a live world, and
 * an embedded run keeps the deployment that its article describes.
 */
export function offersAdding(
  session: RunSession,
  open: OpenLesson = lessonStore.get(session.workspace),
): boolean {
  const isEmbeddedRun = EMBEDDING !== null && !isLessonOpen(open);
  return (
    offersOperations(session.workspace, open) && !hasFixedNodes(session.state) && !isEmbeddedRun
  );
}

export function useOffersOperations(): boolean {
  const workspace = useWorkspace();
  return useLesson((open) => offersOperations(workspace, open));
}

export function useOffersAdding(): boolean {
  const session = useSession();
  const isFixed = useRun(hasFixedNodes);
  return useLesson((open) => offersAdding(session, open)) && !isFixed;
}

function hasFixedNodes({ isLive, setup }: RunState): boolean {
  const operation = { kind: 'addReplica', node: -1, master: -1 } as const;
  return isLive || !behaviourOf(setup).accepts({ type: 'operation.start', operation });
}
