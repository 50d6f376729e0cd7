import { useEffect, useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { LessonState } from '../../../../content/lessons/LessonState.ts';
import { recordLinesShown } from '../../../store/challenge/challengeRecords.ts';
import { countUsed, restartChallenge, undoAction } from '../../../store/challenge/playChallenge.ts';
import { layoutStore } from '../../../store/layout.ts';
import { requestInputFocus } from '../../../store/terminal/inputFocus.ts';
import { typeInTerminal } from '../../../store/terminal/openWorkbench.ts';
import { Button } from '../../../ui/Button.tsx';
import { listenForKeys } from '../../../ui/listenForKeys.ts';
import { Modal } from '../../../ui/Modal.tsx';
import { HandInButton } from '../../learn/handIn/HandInButton.tsx';
import { useNextExercise } from '../../learn/handIn/useNextExercise.ts';
import styles from './LabSteps.module.css';
import type { Help } from './Obstacle.tsx';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';
import { openNext, openPrevious } from '../../../store/lesson/turnStep.ts';

interface LabButtonsProps {
  readonly state: LessonState;
  readonly reached: number;
  readonly shown: number;
  readonly help: Help;
  readonly onShow: (step: number) => void;
  readonly onHelp: (help: Help) => void;
}

export function LabButtons(props: LabButtonsProps) {
  const workspace = useWorkspace();
  const { state, reached } = props;
  const t = useT();
  const isFinished = reached === state.lesson.challenge?.goals.length;
  const hasTyped = useRun(() => countUsed(workspace, state.lesson) > 0);
  const [label, act] = useMainAction(props, isFinished);
  useEffect(() =>
    listenForClicker(
      act,
      hasTyped ? () => undoAction(workspace) : () => openPrevious(workspace, state),
    ),
  );
  return (
    <>
      {label !== null && (
        <Button look={isFinished ? 'strong' : 'plain'} onClick={act}>
          {label}
        </Button>
      )}
      {isFinished && <HandInButton lesson={state.lesson} />}
      {hasTyped && (
        <span className={styles.end}>
          {!isFinished && (
            <Button look="quiet" onClick={() => void undoAction(workspace)}>
              {t('challenge.undo')}
            </Button>
          )}
          <Restart />
        </span>
      )}
    </>
  );
}

/** An action without a label belongs only to the clicker. */
function useMainAction(
  { state, reached, shown, help, onShow, onHelp }: LabButtonsProps,
  isFinished: boolean,
): readonly [label: string | null, act: () => void] {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const isNarrow = useIsNarrow();
  const next = useNextExercise(state);
  const lines = useRun(({ summary }) => summary?.progress?.obstacle?.lines ?? '');
  if (isFinished) return [next?.label ?? null, () => void openNext(workspace, state)];
  if (shown !== reached)
    return [t('labSteps.current', { number: reached + 1 }), () => onShow(reached)];
  const showHelp = (wanted: Help): void => {
    if (wanted === 'lines') recordLinesShown(state.lesson, state.seed, reached);
    onHelp(wanted);
    // A phone's keyboard would cover the help.
    if (!isNarrow) requestInputFocus();
  };
  if (help === 'none') return [t('labSteps.why'), () => showHelp('reason')];
  if (lines === '') return [null, requestInputFocus];
  if (help === 'reason') return [t('labSteps.lines'), () => showHelp('lines')];
  return [null, () => typeInTerminal(session, lines)];
}

function listenForClicker(PageDown: () => unknown, PageUp: () => unknown): () => void {
  const keys: Readonly<Record<string, () => unknown>> = { PageDown, PageUp };
  return listenForKeys(({ key }) => {
    const { isPresenting, dialog } = layoutStore.getState();
    return isPresenting && dialog === null ? keys[key] : undefined;
  }, '[role="menu"], [role="dialog"], [data-editor]');
}

function Restart() {
  const workspace = useWorkspace();
  const t = useT();
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <Button look="quiet" aria-haspopup="dialog" onClick={() => setAsking(true)}>
        {t('challenge.restart')}
      </Button>
      <Modal
        open={isAsking}
        onClose={() => setAsking(false)}
        title={t('labSteps.restartTitle')}
        intro={t('labSteps.restartWarning')}
        closeLabel={t('app.close')}
      >
        <Button look="danger" onClick={() => void restartChallenge(workspace)}>
          {t('challenge.restart')}
        </Button>
      </Modal>
    </>
  );
}
