import { useEffect, type ReactNode } from 'react';
import type { ShownParts } from '../../../../model/formats/lessons/stepParts.ts';
import { useWithheld } from '../../../store/lesson/useWithheld.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { DiagramStage } from '../diagram/DiagramStage.tsx';
import { StepMigration } from './StepMigration.tsx';
import { useRun, useWorkspace } from '../../../store/session/context.ts';

/** The open run's latest migration, as the picture of a lesson step. */
export function RunMigration({ shown }: { readonly shown: ShownParts | null }): ReactNode {
  const workspace = useWorkspace();
  useEffect(() => subscribeToSections(workspace, { migrationOf: -1 }), [workspace]);
  const summary = useRun((run) => run.summary);
  const hidesRetry = useWithheld() !== 'nothing';
  return (
    <DiagramStage>{summary && <StepMigration {...{ summary, shown, hidesRetry }} />}</DiagramStage>
  );
}
