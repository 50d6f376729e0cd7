import { useState, type ReactNode } from 'react';
import { isHarmful } from '../../../analysis/runs/headline/predictions.ts';
import type { RepairButton } from '../../../analysis/runs/headline/repairs.ts';
import { formatClock } from '../../../model/base/formatTime.ts';
import { useT } from '../shared/language/useT.ts';
import type { Effect, RemedyResult } from '../../../model/protocol/Diagnosis.ts';
import { describeOutcome } from '../../../text/sentences/diagnosis/effectWords.ts';
import { offersUndo } from '../../store/undo/offersUndo.ts';
import { Button } from '../../ui/Button.tsx';
import { Modal } from '../../ui/Modal.tsx';
import type { RunSession } from '../../store/session/session.ts';
import { useRun, useSession } from '../../store/session/context.ts';
import styles from './Tried.module.css';

interface Props {
  /** The name of the action. */
  readonly action: string;
  /** The action's what-if simulation, or null if it has not been tested in the present state. */
  readonly prediction: RemedyResult | null;
  readonly onApply: () => void;
  readonly children: ReactNode;
}

/** A button that applies a remedy. It asks for confirmation only as `asksFirst` says. */
export function RemedyButton({ action, prediction, onApply, children }: Props) {
  const { request, dialog } = useConfirmation(action, { prediction, mayLoseData: false }, onApply);
  return (
    <>
      <Button
        look={prediction !== null && isHarmful(prediction.effect) ? 'danger' : 'plain'}
        onClick={({ currentTarget }) => {
          // This button may disappear after the click, so move the focus to the enclosing section,
          // where a keyboard user can continue.
          currentTarget.closest('section')?.focus();
          request();
        }}
      >
        {children}
      </Button>
      {dialog}
    </>
  );
}

/** Tested harm is stated beside its button, so it needs confirmation only in a run without Undo. */
export function asksFirst(session: RunSession, prediction: RemedyResult | null): boolean {
  return prediction !== null && isHarmful(prediction.effect) && !offersUndo(session);
}

/** `request` applies a remedy or, if it may lose data untested or `asksFirst`, opens `dialog`, which the caller renders. */
export function useConfirmation(
  action: string,
  { prediction, mayLoseData }: Pick<RepairButton, 'prediction' | 'mayLoseData'>,
  onApply: () => void,
): { readonly request: () => void; readonly dialog: ReactNode } {
  const session = useSession();
  const t = useT();
  const [isAsking, setAsking] = useState(false);
  const isWarned = prediction !== null && isHarmful(prediction.effect);
  const apply = (): void => {
    setAsking(false);
    onApply();
  };
  const untested = t(mayLoseData ? 'diagnosis.untested' : 'diagnosis.changed');
  const outcome = prediction === null ? untested : describeOutcome(prediction, t);
  const dialog = (
    <Modal
      open={isAsking}
      onClose={() => setAsking(false)}
      title={t(isWarned ? titleOf(prediction.effect) : 'diagnosis.confirmTitle')}
      intro={t('diagnosis.outcomeOf', { remedy: action, outcome })}
      closeLabel={t('diagnosis.close')}
      width={440}
    >
      {prediction !== null && <TestedAt />}
      <div className={styles.choice}>
        <Button data-autofocus onClick={() => setAsking(false)}>
          {t('diagnosis.loseNo')}
        </Button>
        <Button look="danger" onClick={apply}>
          {t('diagnosis.loseYes')}
        </Button>
      </div>
    </Modal>
  );
  return {
    request: asksFirst(session, prediction) || mayLoseData ? () => setAsking(true) : apply,
    dialog,
  };
}

function titleOf({ lostWrites, lostKeys }: Effect): 'diagnosis.loseTitle' | 'diagnosis.riskTitle' {
  return lostWrites + lostKeys > 0 ? 'diagnosis.loseTitle' : 'diagnosis.riskTitle';
}

/** Says when the diagnosis's predictions were made, because their figures drift while a run plays. */
export function TestedAt() {
  const t = useT();
  const atUs = useRun(({ diagnosis }) => diagnosis?.atUs ?? 0);
  const isPast = useRun(({ transport }) => Math.floor(transport.nowUs) > atUs);
  const at = formatClock(atUs, 100_000);
  return (
    <p className={styles.note}>
      {t(isPast ? 'diagnosis.testedEarlier' : 'diagnosis.testedAt', { at })}
    </p>
  );
}
