import { withOtherRollout } from '../../../analysis/runs/compare/withOtherRollout.ts';
import type { RolloutReport } from '../../../analysis/runs/headline/rolloutReport.ts';
import { withSettingsInSetup } from '../../../analysis/runs/withSettingsInSetup.ts';
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import { supervisionOf } from '../../../model/formats/setup/supervisionOf.ts';
import { useT } from '../shared/language/useT.ts';
import { hasSlots, holdsData, isSentinel } from '../../../model/protocol/deployment.ts';
import { openPair } from '../../store/compare/compare.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import type { RunState } from '../../store/run.ts';
import { runFault } from '../../store/runFault.ts';
import { Action } from './Action.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useRun, useSession } from '../../store/session/context.ts';

/** The headline's buttons that compare a rollout with the other kind, and that pause or resume it. */
export function RolloutButtons({ rollout }: { readonly rollout: RolloutReport }) {
  const session = useSession();
  const t = useT();
  const isComparable = useRun(canCompare);
  const isInLesson = useLesson(isLessonOpen);
  const { state, failsOver, startedAtUs } = rollout;
  const action = state === 'paused' ? 'resumeRollout' : 'pauseRollout';
  if (isInLesson) return null;
  return (
    <>
      {state !== 'done' && (
        <Action
          rank="control"
          label={t(`fault.name_${action}`)}
          onSelect={() => void runFault(session, action)}
        />
      )}
      {isComparable && (
        <Action
          rank="extra"
          label={t(failsOver ? 'headline.compareWithoutFailover' : 'headline.compareWithFailover')}
          onSelect={() => compare(session, startedAtUs)}
        />
      )}
    </>
  );
}

/** The two kinds of rollout are the same if no failover is possible, or if a preStop hook decides. */
function canCompare({ setup, isLive }: RunState): boolean {
  if (setup === null || isLive || isLargeCluster(setup.processes.length)) return false;
  const { preStop } = supervisionOf(setup, setup.processes.find(holdsData));
  return preStop === 'none' && (hasSlots(setup) || setup.processes.some(isSentinel));
}

function compare(session: RunSession, startedAtUs: number): void {
  const { setup } = session.state;
  if (setup === null) return;
  const run = withSettingsInSetup({ setup, inputs: session.inputs });
  openPair([run, withOtherRollout(run, startedAtUs)]);
}
