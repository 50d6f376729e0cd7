import { useT } from '../../shared/language/useT.ts';
import {
  TOPICS,
  type FirstMinuteMove,
} from '../../../../content/lessons/firstMinute/FirstMinuteStep.ts';
import { describeConsequence } from '../../../../text/sentences/diagnosis/effectWords.ts';
import { isInSlowMotion } from '../../../store/run.ts';
import { leaveFirstMinute, makeMove } from '../../../store/you/firstMinute.ts';
import { guidedStore } from '../../../store/you/guided.ts';
import { youStore } from '../../../store/you/youBox.ts';
import { useLasts } from '../../../ui/useLasts.ts';
import { Action } from '../Action.ts';
import { HeadlineRow } from '../HeadlineRow.tsx';
import { useRepairButtons, type RepairsProps } from '../useRepairButtons.ts';
import { describeMove, describeStep } from './stepWords.ts';
import type { RunSession } from '../../../store/session/session.ts';
import {
  useRun,
  useScopedStore,
  useSession,
  useWorkspace,
} from '../../../store/session/context.ts';

/** After a move, the worker needs a moment to report that the run is playing again. */
const STILL_MS = 400;
const CONTINUE: FirstMinuteMove = { kind: 'continue' };
const HEAL: RepairsProps = {
  headline: { offers: [{ action: 'heal', node: -1 }], hazards: [], versionWarnings: [] },
};

/** The headline while the first minute runs. */
export function FirstMinute() {
  const session = useSession();
  const t = useT();
  const lesson = useScopedStore(guidedStore, (state) => state.lesson);
  const text = useRun(({ summary }) =>
    lesson && summary ? describeStep(lesson.step, summary, t) : '',
  );
  const isBusy = useScopedStore(guidedStore, (state) => state.isBusy);
  const isPlaying = useRun(({ transport }) => transport.playing);
  const isPaused = useLasts(!isPlaying && !isBusy, STILL_MS);
  if (lesson === null) return null;
  const [main = CONTINUE, other] = lesson.step.moves;
  const part = t('minute.part', {
    part: TOPICS.indexOf(lesson.round.topic) + 1,
    parts: TOPICS.length,
  });
  return (
    <HeadlineRow text={text} notes={<span>{part}</span>} onBack={() => leave(session)}>
      <MoveAction move={main} isMain isWaiting={main.kind === 'continue' && !isPaused} />
      {other && <MoveAction move={other} />}
    </HeadlineRow>
  );
}

/** The focused button disappears, so the headline takes the focus. */
function leave(session: RunSession): void {
  document.activeElement?.closest('section')?.focus();
  leaveFirstMinute(session);
}

interface MoveActionProps {
  readonly move: FirstMinuteMove;
  readonly isMain?: boolean;
  readonly isWaiting?: boolean;
}

function MoveAction({ move, isMain = false, isWaiting = false }: MoveActionProps) {
  const workspace = useWorkspace();
  const t = useT();
  const isBusy = useScopedStore(guidedStore, (state) => state.isBusy);
  const isSending = useRun(isInSlowMotion);
  const hasDraft = useScopedStore(
    youStore,
    ({ draft }) => move.kind === 'write' && draft.trim() !== '',
  );
  const label = useRun(({ summary }) => (summary ? describeMove(move, summary, t) : ''));
  const consequence = useConsequence(move);
  return (
    <Action
      rank={isMain ? 'step' : 'control'}
      look={isWaiting ? 'plain' : 'strong'}
      label={isWaiting ? t('minute.waiting') : hasDraft ? t('minute.move_draft') : label}
      consequence={isMain ? consequence : undefined}
      onSelect={isWaiting || isBusy || isSending ? null : () => void makeMove(workspace, move)}
    />
  );
}

function useConsequence(move: FirstMinuteMove): string | undefined {
  const t = useT();
  const [heal] = useRepairButtons(HEAL);
  if (move.kind === 'heal') return describeConsequence(heal?.prediction ?? null, t);
  if (move.kind === 'demote') return t('minute.does_demote');
  return move.kind === 'next' || move.kind === 'retry' ? t('minute.does_branch') : undefined;
}
