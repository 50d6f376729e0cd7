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
  const aimed = offers.find(({ action, node }) => node >= 0 && SHORTCUTS[action] !== undefined);
  const node = aimed?.node ?? -1;
  const keys = (aimed && SHORTCUTS[aimed.action]) ?? '';
  useEffect(() => {
    if (node < 0) return undefined;
    suggestFaultOn(node, keys);
    return () => suggestFaultOn(-1, '');
  }, [node, keys]);
}

function isFormStep(action: Suggestion['action']): action is FormStep {
  return FORM_STEPS.some((step) => step === action);
}

export const SHORTCUTS: Partial<Record<Suggestion['action'], string>> = {
  kill: 'K',
  restart: 'R',
  heal: 'H',
};

/**
 * Whether the action's keyboard shortcut would do the same as its button. A shortcut acts on the
 * selected nodes.
 */
export function useIsAimed({ action, node }: Suggestion): boolean {
  return useSelection((selection) => {
    const [first, ...others] = targetsOf(selection, SHORTCUTS[action] ?? '');
    return node < 0 || (first === node && others.length === 0);
  });
}

export function SuggestionButton({ offer }: { readonly offer: Suggestion }) {
  const t = useT();
  const { action, node } = offer;
  const lost = useRun((run) => run.summary?.ledger.lost ?? 0);
  const keys = useIsAimed(offer) ? SHORTCUTS[action] : undefined;
  const label = formatSuggestion(offer, lost, { nameOf }, t);
  const act = (): void => {
    if (action === 'why') showLoss();
    else if (action === 'openSlot') showCentreTab('slots');
    else if (isFormStep(action)) void formCluster(action);
    else void runFault(action, node < 0 ? undefined : [node]);
  };
  return (
    <Button
      look={action === 'kill' || action === 'isolate' ? 'danger' : 'strong'}
      onClick={({ currentTarget }) => {
        // This button may disappear after the click, so move the focus to the enclosing section,
        // where a keyboard user can continue.
        currentTarget.closest('section')?.focus();
        act();
      }}
    >
      {label}
      {keys !== undefined && <Kbd keys={keys} />}
    </Button>
  );
}
