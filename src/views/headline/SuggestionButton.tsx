/** The headline's action buttons and their shortcuts. */
import { useEffect } from 'react';
import { useT } from '../../i18n/useT.ts';
import { showCentreTab } from '../../store/layout.ts';
import { useRun } from '../../store/run.ts';
import { runFault } from '../../store/runFault.ts';
import { targetsOf, suggestFaultOn, useSelection } from '../../store/selection.ts';
import { showLoss } from '../../store/showLoss.ts';
import { FORM_STEPS, type FormStep } from '../../analysis/headline/formCommands.ts';
import { formCluster } from '../../store/headline/formCluster.ts';
import type { Suggestion } from '../../analysis/headline/suggestions.ts';
import { Button } from '../../ui/Button.tsx';
import { Kbd } from '../../ui/Kbd.tsx';
import { formatSuggestion } from '../../sentences/headline/headlineWords.ts';
import { nameOf } from '../../store/nodeNames.ts';

/**
 * While no node is selected, makes the keyboard shortcut for a fault (such as K for kill) act on
 * the node that the headline suggests. The first suggested action that has a shortcut is used.
 */
export function useAim(offers: readonly Suggestion[]): void {
  const aimed = offers.find(({ action, node }) => node >= 0 && KEYS[action] !== undefined);
  const node = aimed?.node ?? -1;
  const keys = (aimed && KEYS[aimed.action]) ?? '';
  useEffect(() => {
    if (node < 0) return undefined;
    suggestFaultOn(node, keys);
    return () => suggestFaultOn(-1, '');
  }, [node, keys]);
}

function isFormStep(action: Suggestion['action']): action is FormStep {
  return FORM_STEPS.some((step) => step === action);
}

const KEYS: Partial<Record<Suggestion['action'], string>> = { kill: 'K', restart: 'R', heal: 'H' };

interface SuggestionProps {
  readonly offer: Suggestion;
  /** Whether another button is the primary one. */
  readonly isSecondary?: boolean;
  /** Whether the action is a repair that no what-if simulation could test. */
  readonly isUntested?: boolean;
}

export function SuggestionButton({
  offer,
  isSecondary = false,
  isUntested = false,
}: SuggestionProps) {
  const t = useT();
  const { action, node } = offer;
  const lost = useRun((run) => run.summary?.ledger.lost ?? 0);
  const own = KEYS[action] ?? '';
  // The keyboard shortcut acts on the selected nodes, so show it only when it would do the same as
  // this button.
  const isAimed = useSelection((selection) => {
    const [first, ...others] = targetsOf(selection, own);
    return node < 0 || (first === node && others.length === 0);
  });
  const keys = isAimed ? KEYS[action] : undefined;
  const label = formatSuggestion(offer, lost, { nameOf }, t);
  const act = (): void => {
    if (action === 'why') showLoss();
    else if (action === 'openSlot') showCentreTab('slots');
    else if (isFormStep(action)) void formCluster(action);
    else void runFault(action, node < 0 ? undefined : [node]);
  };
  return (
    <Button
      look={action === 'kill' || action === 'isolate' ? 'danger' : isSecondary ? 'plain' : 'strong'}
      onClick={({ currentTarget }) => {
        // This button may disappear after the click, so move the focus to the enclosing section,
        // where a keyboard user can continue.
        currentTarget.closest('section')?.focus();
        act();
      }}
    >
      {isUntested ? t('headline.untested', { action: label }) : label}
      {keys !== undefined && <Kbd keys={keys} />}
    </Button>
  );
}
