/**
 * The headline's buttons that undo a fault or apply a remedy. A prediction may change the colour of
 * a button, but never its label or its size.
 */
import { useEffect, useRef, type RefObject } from 'react';
import { isLasting, needsRemedy } from '../../analysis/headline/findings.ts';
import { isHarmful } from '../../analysis/headline/predictions.ts';
import type { RemedySteps } from '../../analysis/headline/repairButtons.ts';
import type { Repair } from '../../analysis/headline/repairs.ts';
import { useT } from '../../i18n/useT.ts';
import { applyRemedy } from '../../store/headline/applyRemedy.ts';
import { setHealOffered } from '../../store/headline/healOffer.ts';
import { coverSide } from '../../store/layout.ts';
import { useRun } from '../../store/run.ts';
import { runFault } from '../../store/runFault.ts';
import { Button } from '../../ui/Button.tsx';
import { Kbd } from '../../ui/Kbd.tsx';
import { RemedyButton } from '../whatIf/RemedyButton.tsx';
import { SHORTCUTS, useAim, useIsAimed } from './SuggestionButton.tsx';
import { useRepairButtons, type LabelledButton, type RepairsProps } from './useRepairButtons.ts';

/** The repairs that the headline proposes. They are offered at once, tested or not. */
export function ProposedRepairs(props: RepairsProps) {
  const buttons = useRepairButtons(props);
  const hasRemedy = buttons.some(({ does, isRecommended }) => isRecommended || 'remedy' in does);
  useAim(
    buttons.flatMap((button) =>
      'action' in button.does && button.does.nodes.length === 1 && !isWarned(button)
        ? { action: button.does.action, node: button.does.nodes[0] ?? -1 }
        : [],
    ),
  );
  const hasHeal = buttons.some(({ does }) =>
    'action' in does ? does.action === 'heal' : does.remedy.kind === 'healLinks',
  );
  useEffect(() => {
    setHealOffered(hasHeal);
    return () => setHealOffered(false);
  }, [hasHeal]);
  return buttons.map(
    (button) =>
      'action' in button.does && (
        <ProposedRepair
          key={`${button.does.action}/${button.does.nodes.join()}`}
          button={button}
          repair={button.does}
          isPrimary={hasRemedy ? button.isRecommended : button.prediction?.helps === true}
        />
      ),
  );
}

function isWarned({ prediction }: LabelledButton): boolean {
  return prediction !== null && isHarmful(prediction.effect);
}

interface ProposedRepairProps {
  readonly button: LabelledButton;
  readonly repair: Repair;
  readonly isPrimary: boolean;
}

function ProposedRepair({ button, repair: { action, nodes }, isPrimary }: ProposedRepairProps) {
  const keys = nodes.length > 1 ? undefined : SHORTCUTS[action];
  const isAimed = useIsAimed({ action, node: nodes[0] ?? -1 }) && !isWarned(button);
  return (
    <RemedyButton
      ref={useEnter(button.isRecommended)}
      action={button.label}
      prediction={button.prediction}
      aria-describedby={button.predictionId}
      look={isPrimary ? 'strong' : 'plain'}
      data-hides-shortcut={!isAimed || undefined}
      onApply={() => void runFault(action, nodes.length === 0 ? undefined : nodes)}
    >
      {button.label}
      {keys !== undefined && <Kbd keys={keys} />}
    </RemedyButton>
  );
}

/**
 * The buttons that arrive with the diagnosis, in the order in which they arrive. They must be the
 * last in their row, so that they move no other button.
 */
export function DiagnosisButtons(props: RepairsProps) {
  const t = useT();
  const added = useRepairButtons(props).at(-1);
  // If writes were lost, the run's status has its own link to the reason.
  const isExplained = useRun(
    ({ diagnosis, summary }) =>
      needsRemedy(diagnosis) ||
      (isLasting(diagnosis) && diagnosis?.cause !== null && summary?.ledger.lost === 0),
  );
  return (
    <>
      {isExplained && <Button onClick={() => coverSide('diagnosis')}>{t('diagnosis.why')}</Button>}
      {added !== undefined && 'remedy' in added.does && (
        <FoundRemedy key={added.label} button={added} steps={added.does} />
      )}
    </>
  );
}

/** A label with more characters than this is set in smaller type, on two lines. */
const LABEL_LENGTH_MAX = 28;

function FoundRemedy({ button, steps }: { button: LabelledButton; steps: RemedySteps }) {
  return (
    <RemedyButton
      ref={useEnter(true)}
      action={button.label}
      prediction={button.prediction}
      aria-describedby={button.predictionId}
      look="strong"
      data-long={button.label.length > LABEL_LENGTH_MAX || undefined}
      onApply={() => void applyRemedy(steps)}
    >
      {button.label}
      <Kbd keys="↵" />
    </RemedyButton>
  );
}

/** Makes Enter press a button, unless another control has the focus. */
function useEnter(isEnabled: boolean): RefObject<HTMLButtonElement | null> {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!isEnabled) return undefined;
    const onKeyDown = (event: KeyboardEvent): void => {
      const isOurs =
        event.target === document.body || event.target === button.current?.closest('section');
      const isHidden = button.current?.hasAttribute('data-hidden') === true;
      if (event.key !== 'Enter' || event.repeat || !isOurs || isHidden) return;
      event.preventDefault();
      button.current?.click();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, [isEnabled]);
  return button;
}
