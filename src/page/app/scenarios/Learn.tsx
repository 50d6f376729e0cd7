import { useLayout } from '../../store/layout.ts';
import { AssignmentForm } from '../../views/learn/homework/AssignmentForm.tsx';
import { LearnPage } from '../../views/learn/topics/LearnPage.tsx';
import { builtInRuns } from './builtInRuns.ts';
import { useWorkspace } from '../../store/session/context.ts';

export function Learn() {
  const workspace = useWorkspace();
  return (
    useLayout((layout) => layout.dialog === 'learn') && (
      <LearnPage listRuns={() => builtInRuns(workspace)}>
        <AssignmentForm />
      </LearnPage>
    )
  );
}
