import { useEffect } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { hidesCause } from '../../../store/challenge/rules.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { Board, BoardSection } from '../../../ui/Board.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { ServerChoice, useShownServer } from '../../shared/controls/ServerChoice.tsx';
import { FilesSection } from './FilesSection.tsx';
import { KeptSection } from './KeptSection.tsx';
import { MethodChoice } from './MethodChoice.tsx';
import { Places } from './Places.tsx';
import { useRun, useWorkspace } from '../../../store/session/context.ts';

/** Shows where one node's writes are, and which of them it would keep after a failure. */
export function Persistence() {
  const workspace = useWorkspace();
  const t = useT();
  const nameOf = useNameOf();
  const node = useShownServer();
  useEffect(
    () => (node === null ? undefined : subscribeToSections(workspace, { durabilityOf: node })),
    [workspace, node],
  );
  const view = useRun((run) => run.summary?.durability);
  const isCauseHidden = useLesson(hidesCause);
  if (node === null) return <EmptyState>{t('disk.noServers')}</EmptyState>;
  if (!view) return <EmptyState>{t('disk.waiting', { name: nameOf(node) })}</EmptyState>;
  // The previous node stays on screen, under its own name, until the next summary arrives.
  const name = nameOf(view.node);
  const controls = (
    <>
      <ServerChoice node={node} />
      {view.process && <MethodChoice process={view.process} />}
    </>
  );
  return (
    <Board label={t('disk.tab')}>
      <BoardSection title={t('disk.where', { name })} controls={controls} isWide>
        <Places view={view} name={name} isExplained={!isCauseHidden} />
      </BoardSection>
      <KeptSection view={view} />
      <FilesSection view={view} name={name} />
    </Board>
  );
}
