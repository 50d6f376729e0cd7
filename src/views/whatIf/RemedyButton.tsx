import { useState, type ComponentProps } from 'react';
import { useT } from '../../i18n/useT.ts';
import type { RemedyResult } from '../../protocol/Diagnosis.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { applyRemedy } from '../../store/headline/applyRemedy.ts';
import { Button } from '../../ui/Button.tsx';
import { Modal } from '../../ui/Modal.tsx';
import { describeOutcome, describeRemedy } from '../../sentences/diagnosis/diagnosisWords.ts';
import styles from './Tried.module.css';

interface Props extends Omit<ComponentProps<typeof Button>, 'onClick'> {
  readonly trial: RemedyResult;
}

/**
 * A button that applies a remedy that was tried in a what-if simulation. It first asks for
 * confirmation if, in that simulation, the remedy lost writes or left writes at risk.
 */
export function RemedyButton({ trial, look, ...rest }: Props) {
  const t = useT();
  const [isAsking, setAsking] = useState(false);
  const isHarmful = !trial.keepsData || trial.atRisk > 0;
  const act = (): void => {
    setAsking(false);
    void applyRemedy(trial);
  };
  return (
    <>
      <Button
        {...rest}
        look={isHarmful ? 'danger' : (look ?? 'plain')}
        onClick={({ currentTarget }) => {
          // This button may disappear after the click, so move the focus to the enclosing section,
          // where a keyboard user can continue.
          currentTarget.closest('section')?.focus();
          if (isHarmful) setAsking(true);
          else act();
        }}
      />
      <Modal
        open={isAsking}
        onClose={() => setAsking(false)}
        title={t(
          trial.newlyLost + trial.keysLost > 0 ? 'diagnosis.loseTitle' : 'diagnosis.riskTitle',
        )}
        intro={t('diagnosis.outcomeOf', {
          remedy: describeRemedy(trial.remedy, nameOf, t),
          outcome: describeOutcome(trial, t),
        })}
        closeLabel={t('diagnosis.close')}
        width={440}
      >
        <div className={styles.choice}>
          <Button data-autofocus onClick={() => setAsking(false)}>
            {t('diagnosis.loseNo')}
          </Button>
          <Button look="danger" onClick={act}>
            {trial.newlyLost > 0
              ? t('diagnosis.loseYes', { count: trial.newlyLost })
              : t('diagnosis.doIt')}
          </Button>
        </div>
      </Modal>
    </>
  );
}
