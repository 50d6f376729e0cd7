import { bottomOf, overlaps, rightOf, type Box } from '../../charts/cards/Box.ts';
import {
  ACTIONS_HEIGHT,
  obstaclesOf,
  type CardsLayout,
  type PlacedCard,
} from '../../charts/cards/CardsLayout.ts';
import { Reachability } from '../../charts/cards/Reachability.ts';
import { useAllows } from '../../store/challenge/rules.ts';
import { decideFault } from '../../store/faultActions.ts';
import { useFactsOf } from '../../store/nodeFacts.ts';
import { runStore, useRun } from '../../store/run.ts';
import { faultContext, runFault } from '../../store/runFault.ts';
import type { Card } from './CardsModel.ts';
import styles from './NodeCard.module.css';
import { useFit } from './useFit.ts';

const ACTIONS = [
  'kill',
  'pause',
  'resume',
  'restart',
  'powerOn',
  'isolate',
  'slowReplica',
  'restoreReplica',
] as const;
type Action = (typeof ACTIONS)[number];

/** The padding and the margin of a button. */
const BUTTON_PADDING = 1.6;

interface CardActionsProps {
  readonly card: Card;
  readonly place: PlacedCard;
  readonly layout: CardsLayout;
  readonly isSelected: boolean;
}

/**
 * The faults that apply to a node now. The buttons are below or above its card. If they would cover
 * other text there, they appear only on the selected card, while the user points at it or is on it
 * with the keyboard.
 */
export function CardActions({ card, place, layout, isSelected }: CardActionsProps) {
  const { t, measure } = useFit();
  useAllows();
  useFactsOf(card.node);
  useRun(({ summary }) => summary?.faults);
  useRun(({ summary }) => summary?.nodeFaults);
  const actions = actionsFor(card);
  const width = actions.reduce(
    (sum, action) => sum + measure(t(`cards.action_${action}`), true) + BUTTON_PADDING,
    0,
  );
  const x = Math.max(0.2, rightOf(place) - width);
  const boxes = [bottomOf(place), place.y - ACTIONS_HEIGHT]
    .map((y): Box => ({ x, y, width, height: ACTIONS_HEIGHT }))
    .filter((box) => box.y >= 0 && bottomOf(box) <= layout.height);
  const free = boxes.find((box) => !obstaclesOf(layout).some((one) => overlaps(box, one, -0.05)));
  const box = free ?? (isSelected ? boxes[0] : undefined);
  if (actions.length === 0 || box === undefined) return null;
  return (
    <div
      className={styles.actions}
      style={{ left: `${x - place.x}em`, top: `${box.y - place.y}em`, width: `${width}em` }}
      role="toolbar"
      aria-label={t('cards.actions', { name: card.name })}
      data-covers={free === undefined || undefined}
      data-arrow-label
    >
      {actions.map((action) => (
        <button
          key={action}
          type="button"
          data-action={action}
          aria-label={t('cards.action', { action: t(`cards.action_${action}`), name: card.name })}
          title={t(`fault.signal_${action}`)}
          onClick={({ currentTarget, detail }) => {
            // The button may disappear with its action, so the keyboard returns to the card.
            if (detail === 0) currentTarget.closest('li')?.querySelector('button')?.focus();
            void runFault(action, [card.node]);
          }}
        >
          {t(`cards.action_${action}`)}
        </button>
      ))}
    </div>
  );
}

function actionsFor({ node, look }: Card): readonly Action[] {
  const context = faultContext([node]);
  const { summary } = runStore.getState();
  const network = summary && new Reachability(summary);
  const isIsolated = summary?.nodes.every(
    ({ index, ip }) => ip === summary.nodes[node]?.ip || network?.drops(node, index, 'data'),
  );
  const needsProcess = (action: Action): boolean =>
    action === 'isolate' || action === 'slowReplica';
  return ACTIONS.filter(
    (action) =>
      decideFault(action, context).canAct &&
      !(action === 'isolate' && isIsolated) &&
      !(needsProcess(action) && look === 'stopped'),
  );
}
