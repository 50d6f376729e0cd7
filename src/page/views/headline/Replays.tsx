import type { FailoverPhases } from '../../../model/protocol/failover/Failover.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { meshTabOf } from '../../store/meshTab.ts';
import { replayFailover } from '../../store/time/replayFailover.ts';
import { beforeFirstSuspicionUs, replayInMesh } from '../../store/time/replayInMesh.ts';
import { useT } from '../shared/language/useT.ts';
import { Action } from './Action.ts';
import { useRun, useSession, useWorkspace } from '../../store/session/context.ts';

/**
 * The actions that replay a failover: at real speed, which shows the true length of each phase, and
 * message by message in the mesh.
 */
export function Replays({ failover }: { readonly failover: FailoverPhases }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  const isInLesson = useLesson(isLessonOpen);
  const tab = useRun((run) => meshTabOf(workspace, run));
  const fromUs = beforeFirstSuspicionUs(failover);
  if (isLive || isInLesson) return null;
  return (
    <>
      <Action
        rank="extra"
        label={t('headline.replay')}
        onSelect={() => void replayFailover(workspace, failover)}
      />
      {tab !== null && fromUs !== null && (
        <Action
          rank="extra"
          label={t(`headline.replay_${tab}`)}
          onSelect={() => void replayInMesh(session, tab, fromUs)}
        />
      )}
    </>
  );
}
