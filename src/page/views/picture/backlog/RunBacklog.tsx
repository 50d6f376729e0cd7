import { useEffect, type ReactNode } from 'react';
import type { ShownParts } from '../../../../model/formats/lessons/stepParts.ts';
import { useWithheld } from '../../../store/lesson/useWithheld.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { DiagramStage } from '../diagram/DiagramStage.tsx';
import { StepBacklog } from './StepBacklog.tsx';
import { useRun, useWorkspace } from '../../../store/session/context.ts';

/** The open run's backlog, as the picture of a lesson step. */
export function RunBacklog({ shown }: { readonly shown: ShownParts | null }): ReactNode {
  const workspace = useWorkspace();
  useEffect(() => subscribeToSections(workspace, { replicasOf: -1 }), [workspace]);
  const summary = useRun((run) => run.summary);
  const hidesVerdicts = useWithheld() !== 'nothing';
  return (
    <DiagramStage>{summary && <StepBacklog {...{ summary, shown, hidesVerdicts }} />}</DiagramStage>
  );
}
