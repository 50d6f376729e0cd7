/** Tells the simulation which suspected node the user or a lesson's step wants the picture to follow. */
import type { Step } from '../../model/formats/lessons/Lesson.ts';
import { subscribeToSections } from './link/subscriptions.ts';
import type { Workspace } from './session/session.ts';
import { perWorkspace } from './session/scoped.ts';

const choiceOf = perWorkspace(
  () => ({
    ofStep: [] as readonly string[],
    ofUser: null as string | null,
    unsubscribe: undefined as (() => void) | undefined,
  }),
  endChoiceOnChange,
);

/** The choice lasts until the node is no longer suspected, or another step or run is shown. */
export function chooseSuspect(workspace: Workspace, name: string | null): void {
  const choice = choiceOf(workspace);
  choice.ofUser = name;
  const previous = choice.unsubscribe;
  choice.unsubscribe = subscribeToSections(workspace, {
    subjects: name === null ? choice.ofStep : [name, ...choice.ofStep],
  });
  previous?.();
}

/** A step prefers its highlighted nodes to the subject of its moment. */
export function chooseSuspectOfStep(
  workspace: Workspace,
  step: Pick<Step, 'highlights' | 'moment'> | undefined,
): void {
  const choice = choiceOf(workspace);
  const highlighted = step?.highlights?.filter((one) => typeof one === 'string') ?? [];
  const names = step?.moment?.subject ? [...highlighted, step.moment.subject] : highlighted;
  if (names.length === 0 && choice.ofStep.length === 0) return;
  choice.ofStep = names;
  chooseSuspect(workspace, null);
}

function endChoiceOnChange(workspace: Workspace): void {
  workspace.subscribe(({ summary, visitId }, before) => {
    if (choiceOf(workspace).ofUser === null) return;
    const { masters = [], replicas = [] } = summary?.marks?.suspicions ?? {};
    const isSuspected = [...masters, ...replicas].some(
      (one) => summary?.nodes[one]?.name === choiceOf(workspace).ofUser,
    );
    if (!isSuspected || visitId !== before.visitId) chooseSuspect(workspace, null);
  });
}
