import { useEffect, useRef } from 'react';
import { countTransfers, transfersAfter } from '../../../charts/slots/movePlan.ts';
import { useT } from '../../shared/language/useT.ts';
import { isRunningMaster, useNodeFacts } from '../../../store/nodeFacts.ts';
import { selectSlot } from '../../../store/selection.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { Button } from '../../../ui/Button.tsx';
import { AtomicMigrations } from './AtomicMigrations.tsx';
import { MoveProgress, useWay } from './MoveProgress.tsx';
import { OpenSlotView } from './OpenSlotView.tsx';
import { ShownMigration } from './ShownMigration.tsx';
import { chooseRest } from './slotChoice.ts';
import styles from './Slots.module.css';
import { useFollowedSlot } from './useFollowedSlot.ts';
import type { SlotMoves } from './useMoves.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** How long an interrupted redis-cli job stays on screen if it left no slot open. */
const RECENT_US = 20_000_000;

/** The migrations that are running, stuck or recently interrupted. Renders nothing if there is none. */
export function Migration({ moves }: { readonly moves: SlotMoves }) {
  const session = useSession();
  const t = useT();
  const { operator, isAtWork, open, shown, atomic } = moves;
  const isRecent = useRun(
    ({ summary }) => (summary?.nowUs ?? 0) - (operator?.endedAtUs ?? 0) < RECENT_US,
  );
  const followed = useFollowedSlot(moves);
  const hasDrawing = useRun(({ summary }) => Boolean(summary?.migration));
  const progress = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (followed.presses > 0) progress.current?.scrollIntoView({ block: 'start' });
  }, [followed.presses, hasDrawing]);
  const way = useWay(operator);
  const total = countTransfers(operator?.transfers ?? []);
  // The count of migrated slots comes from the targets, so it is unknown after one has failed.
  const facts = useNodeFacts();
  const isCounted =
    operator?.transfers.every(({ target }) => isRunningMaster(facts[target])) === true;
  const isInterrupted = isCounted && !isAtWork && operator.done < total;
  if (!isAtWork && open.length + atomic.length === 0 && !(isInterrupted && isRecent)) return null;
  const controls = !isAtWork && open.length > 0 && shown !== null && (
    <>
      <span className={styles.warning}>{t('slots.openCount', { count: open.length })}</span>
      <Button data-no-picture onClick={() => selectSlot(session, shown.slot)}>
        {t('slots.findSlot', { slot: shown.slot })}
      </Button>
    </>
  );
  return (
    <BoardSection title={t('slots.migration')} controls={controls} isWide>
      {isAtWork && operator !== null && (
        <div ref={progress}>
          <MoveProgress operator={operator} onNextKeys={followed.next} />
        </div>
      )}
      {isInterrupted && (
        <p className={styles.row}>
          <span className={styles.note}>
            {t('slots.stoppedAfter', { way, done: operator.done, total })}
          </span>
          {open.length === 0 && (
            <Button
              onClick={() => chooseRest(session, transfersAfter(operator.transfers, operator.done))}
            >
              {t('slots.chooseRest', { count: total - operator.done })}
            </Button>
          )}
        </p>
      )}
      {(shown !== null || atomic.length > 0) && (
        <ShownMigration slot={(isAtWork ? followed.slot : null) ?? shown?.slot ?? -1} />
      )}
      <AtomicMigrations all={atomic} />
      {shown !== null && (!isAtWork || (followed.slot ?? shown.slot) === shown.slot) && (
        <OpenSlotView moves={moves} open={shown} />
      )}
    </BoardSection>
  );
}
