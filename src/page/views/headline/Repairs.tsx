/** The headline's actions that undo a fault or apply a remedy. */
import { useEffect } from 'react';
import {
  isHarmful,
  hasLastingSymptom,
  needsRemedy,
} from '../../../analysis/runs/headline/predictions.ts';
import { useT } from '../shared/language/useT.ts';
import { describeConsequence } from '../../../text/sentences/diagnosis/effectWords.ts';
import { applyRemedy } from '../../store/headline/applyRemedy.ts';
import { recoverySearchStore } from '../../store/headline/recoverySearch.ts';
import { coverSide } from '../../store/layout.ts';
import { runFault } from '../../store/runFault.ts';
import { useConfirmation } from '../whatIf/RemedyButton.tsx';
import { Action } from './Action.ts';
import { useAim, useShortcut } from './SuggestionButton.tsx';
import { useRepairButtons, type LabelledButton, type RepairsProps } from './useRepairButtons.ts';
import { useRun, useSession } from '../../store/session/context.ts';

/**
 * A proposed repair is offered at once, unless it can lose data. The diagnosis adds its remedy and its
 * explanation.
 */
export function Repairs({
  isDiagnosed,
  ...props
}: RepairsProps & { readonly isDiagnosed: boolean }) {
  const session = useSession();
  const t = useT();
  const all = useRepairButtons(props).filter(({ does }) => isDiagnosed || 'action' in does);
  const buttons = all.filter(({ isWithheld }) => !isWithheld);
  const isAwaited = buttons.length < all.length;
  useEffect(() => {
    recoverySearchStore.set(session, { isAwaited });
    return () => recoverySearchStore.set(session, { isAwaited: false });
  }, [session, isAwaited]);
  useAim(
    buttons.flatMap((button) =>
      'action' in button.does && button.does.nodes.length === 1 && !isWarned(button)
        ? { action: button.does.action, node: button.does.nodes[0] ?? -1 }
        : [],
    ),
  );
  return (
    <>
      {buttons.map((button) => (
        <RepairAction key={`${'action' in button.does}/${button.label}`} button={button} />
      ))}
      {isAwaited && buttons.length === 0 && (
        <Action rank="pending" label={t('diagnosis.searching')} consequence="" onSelect={null} />
      )}
      {isDiagnosed && <WhyAction />}
    </>
  );
}

function isWarned({ prediction, mayLoseData }: LabelledButton): boolean {
  return prediction === null ? mayLoseData : isHarmful(prediction.effect);
}

function RepairAction({ button }: { readonly button: LabelledButton }) {
  const session = useSession();
  const t = useT();
  const { does, label, prediction, isRecommended } = button;
  const { request, dialog } = useConfirmation(label, button, () => {
    if ('remedy' in does) void applyRemedy(session, does);
    else void runFault(session, does.action, does.nodes.length === 0 ? undefined : does.nodes);
  });
  const single =
    'action' in does && does.nodes.length <= 1
      ? { action: does.action, node: does.nodes[0] ?? -1 }
      : null;
  const keys = useShortcut(isWarned(button) ? null : single);
  const isHelpful = !isWarned(button) && (prediction?.helps ?? 'remedy' in does);
  return (
    <>
      <Action
        {...{ label, keys }}
        rank={isRecommended ? 'recommended' : isHelpful ? 'helpful' : 'repair'}
        look={isWarned(button) ? 'danger' : isHelpful && prediction ? 'strong' : 'plain'}
        consequence={
          button.mayLoseData ? t('diagnosis.briefUntested') : describeConsequence(prediction, t)
        }
        onSelect={request}
      />
      {dialog}
    </>
  );
}

function WhyAction() {
  const t = useT();
  // If writes were lost, the run's status has its own link to the reason.
  const isExplained = useRun(
    ({ diagnosis, summary }) =>
      needsRemedy(diagnosis) ||
      (hasLastingSymptom(diagnosis) && diagnosis?.cause !== null && summary?.ledger.lost === 0),
  );
  return (
    isExplained && (
      <Action
        rank="explanation"
        label={t('diagnosis.why')}
        onSelect={() => coverSide('diagnosis')}
      />
    )
  );
}
