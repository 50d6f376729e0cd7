/** The headline's action buttons and their shortcuts. */
import { useEffect } from 'react';
import { useT } from '../shared/language/useT.ts';
import { showCentreTab } from '../../store/layout.ts';
import { runFault } from '../../store/runFault.ts';
import { targetsOf, suggestFaultOn, useSelection } from '../../store/selection.ts';
import { FORM_STEPS, type FormStep } from '../../../analysis/runs/headline/formCommands.ts';
import { formCluster } from '../../store/headline/formCluster.ts';
import type { Suggestion } from '../../../analysis/runs/headline/suggestions.ts';
import { formatSuggestion } from '../../../text/sentences/headline/headlineWords.ts';
import { Action } from './Action.ts';
import { startLossReplay } from './minute/startGuides.ts';
import { useRun, useSession } from '../../store/session/context.ts';
import { namesOf } from '../../store/nodeNames.ts';

/**
 * While no node is selected, makes the keyboard shortcut for a fault (such as K for kill) act on
 * the node that the headline suggests. The first suggested action that has a shortcut is used.
 */
export function useAim(offers: readonly Suggestion[]): void {
  const session = useSession();
  const aimed = offers.find(({ action, node }) => node >= 0 && SHORTCUTS[action] !== undefined);
  const node = aimed?.node ?? -1;
  const keys = (aimed && SHORTCUTS[aimed.action]) ?? '';
  useEffect(() => {
    if (node < 0) return undefined;
    suggestFaultOn(session, node, keys);
    return () => suggestFaultOn(session, -1, '');
  }, [session, node, keys]);
}

function isFormStep(action: Suggestion['action']): action is FormStep {
  return FORM_STEPS.some((step) => step === action);
}

const SHORTCUTS: Partial<Record<Suggestion['action'], string>> = {
  kill: 'K',
  restart: 'R',
  heal: 'H',
};

/**
 * Returns the action's keyboard shortcut if it would do the same as its button. A shortcut acts on
 * the selected nodes.
 */
export function useShortcut(offer: Suggestion | null): string | undefined {
  return useSelection((selection) => {
    if (offer === null) return undefined;
    const keys = SHORTCUTS[offer.action];
    const [first, ...others] = targetsOf(selection, keys ?? '');
    return offer.node < 0 || (first === offer.node && others.length === 0) ? keys : undefined;
  });
}

export function SuggestionButton({ offer }: { readonly offer: Suggestion }) {
  const session = useSession();
  const t = useT();
  const { action, node } = offer;
  const lost = useRun((run) => run.summary?.ledger.lost ?? 0);
  const keys = useShortcut(offer);
  const label = formatSuggestion(offer, lost, { nameOf: namesOf(session) }, t);
  const act = (): void => {
    if (action === 'why') startLossReplay(session);
    else if (action === 'openSlot') showCentreTab(session, 'slots');
    else if (isFormStep(action)) void formCluster(session, action);
    else void runFault(session, action, node < 0 ? undefined : [node]);
  };
  return <Action rank="suggested" look="strong" {...{ label, keys }} onSelect={act} />;
}
