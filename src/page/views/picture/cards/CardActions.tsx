import { Ellipsis } from 'lucide-react';
import { useRef, useState, type MouseEvent } from 'react';
import type { Box } from '../../../charts/cards/Box.ts';
import { presentNodes } from '../../../charts/presentNodes.ts';
import type { T } from '../../shared/language/useT.ts';
import { containerAround } from '../../../store/lab/labMachines.ts';
import { drops } from '../../../../model/protocol/network/Reachability.ts';
import { useAllows } from '../../../store/challenge/rules.ts';
import { decideFault } from '../../../store/faultActions.ts';
import { useOffersOperations } from '../../../store/offersOperations.ts';
import { findPromotion, type PromotionChoice } from '../../../store/operationChoices.ts';
import { startOperation } from '../../../store/operations.ts';
import { faultContext, runFault } from '../../../store/runFault.ts';
import { useCanReplace, usePointedButton } from '../../../ui/usePointedButton.ts';
import { useDeployment } from '../build/useDeployment.ts';
import { describeEffect } from '../../shared/labels/describeEffect.ts';
import type { Card } from './CardsModel.ts';
import styles from './CardActions.module.css';
import { useFit } from './useFit.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** A narrow card leaves the last ones to its menu, so those that end a fault come before them. */
const ACTIONS = [
  'kill',
  'stop',
  'pause',
  'resume',
  'restart',
  'powerOn',
  'restoreReplica',
  'promote',
  'isolate',
  'slowReplica',
] as const;
type Action = (typeof ACTIONS)[number];

/** The padding and the margin of a button. */
const BUTTON_PADDING = 1.5;
const MENU_WIDTH = 3.2;
/** The buttons of a narrow card reach beyond it, so that the first one always fits. */
const WIDTH_MIN = 5.6;

interface CardActionsProps {
  readonly card: Card;
  readonly place: Box;
}

/** A card's buttons: the actions that apply to its node and fit at its top edge, and its menu. */
export function CardActions({ card, place }: CardActionsProps) {
  const session = useSession();
  const { t, measure } = useFit();
  const width = Math.max(place.width - MENU_WIDTH, WIDTH_MIN);
  useAllows();
  const now = useDeployment();
  const promotion = useOffersOperations() && now ? findPromotion(now, card.node) : null;
  useRun(({ summary }) => summary?.faults);
  useRun(({ summary }) => summary?.nodeFaults);
  const toolbar = useRef<HTMLDivElement>(null);
  const offered = actionsFor(session, card, promotion !== null);
  const wordsOf = (action: Action): ActionWords =>
    describeAction(session, t, action, card, promotion);
  const actions = useHeldActions(offered, usePointedButton(toolbar) !== null);
  const widthOf = (some: readonly Action[]): number =>
    some.reduce((sum, one) => sum + measure(wordsOf(one).text) + BUTTON_PADDING, 0);
  const fitting: Action[] = [];
  for (const action of actions) if (widthOf([...fitting, action]) <= width) fitting.push(action);
  return (
    <div
      ref={toolbar}
      className={styles.actions}
      role="toolbar"
      data-no-picture
      aria-label={t('cards.actions', { name: card.name })}
    >
      {fitting.map((action) => (
        <button
          key={action}
          type="button"
          data-action={action}
          aria-label={wordsOf(action).label}
          title={wordsOf(action).hint}
          aria-disabled={!offered.includes(action) || undefined}
          onClick={({ currentTarget, detail }) => {
            // The first click of a double click may have selected the card and shown this button.
            if (detail > 1 || !offered.includes(action)) return;
            // The button may disappear with its action, so the keyboard returns to the card.
            if (detail === 0) currentTarget.closest('li')?.querySelector('button')?.focus();
            if (action !== 'promote') void runFault(session, action, [card.node]);
            else if (promotion !== null) void startOperation(session, promotion.operation);
          }}
        >
          {wordsOf(action).text}
        </button>
      ))}
      <button
        type="button"
        aria-haspopup="menu"
        aria-label={t('cards.actions', { name: card.name })}
        onClick={openMenu}
      >
        <Ellipsis size="1.1em" aria-hidden />
      </button>
    </div>
  );
}

type ActionWords = Readonly<Record<'text' | 'label' | 'hint', string>>;

function describeAction(
  session: RunSession,
  t: T,
  action: Action,
  { name, node }: Card,
  promotion: PromotionChoice | null,
): ActionWords {
  if (action === 'promote') {
    const risk = promotion?.canLoseWrites ? 'Risky' : '';
    const label = t(`build.promoteNamed${risk}`, { name });
    return { text: t(`build.promote${risk}`), label, hint: label };
  }
  const text = t(`cards.action_${action}`);
  return {
    text,
    label: t('cards.action', { action: text, name }),
    hint: describeEffect(session, t, action, [node]),
  };
}

/** Keeps the buttons in place under the pointer, so that a second click on Kill is not a Restart. */
function useHeldActions(offered: readonly Action[], isPointed: boolean): readonly Action[] {
  const [shown, setShown] = useState(offered);
  const canReplace = useCanReplace(isPointed && shown.some((one) => !offered.includes(one)));
  if (shown.join() !== offered.join() && (canReplace || !isPointed)) setShown(offered);
  return shown;
}

/** Opens the card's context menu below the button. */
function openMenu({ currentTarget }: MouseEvent): void {
  const { left, bottom } = currentTarget.getBoundingClientRect();
  const options = { bubbles: true, cancelable: true, clientX: left, clientY: bottom };
  currentTarget.dispatchEvent(new PointerEvent('contextmenu', options));
}

function actionsFor(
  session: RunSession,
  { node, look }: Card,
  canPromote: boolean,
): readonly Action[] {
  const context = faultContext(session, [node]);
  const { summary } = session.state;
  const isIsolated =
    summary &&
    presentNodes(summary.nodes).every(
      ({ index, machine }) =>
        machine === summary.nodes[node]?.machine ||
        drops(summary.reachability, node, index, 'data'),
    );
  const { status = 'exited' } = containerAround(summary, node) ?? {};
  const canStop = ['running', 'paused', 'restarting'].includes(status);
  const needsProcess = (action: Action): boolean =>
    action === 'isolate' || action === 'slowReplica';
  return ACTIONS.filter(
    (action) =>
      (action === 'promote' ? canPromote : decideFault(action, context).canAct) &&
      (action !== 'stop' || canStop) &&
      !(action === 'isolate' && isIsolated) &&
      !(needsProcess(action) && look === 'stopped'),
  );
}
