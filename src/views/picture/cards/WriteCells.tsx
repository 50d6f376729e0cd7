import {
  Fragment,
  useEffect,
  useId,
  useState,
  type CSSProperties,
  type KeyboardEvent,
} from 'react';
import { clamp } from '../../../charts/cards/Box.ts';
import type { T } from '../../../i18n/useT.ts';
import type { WriteCell, WriteRow } from '../../../protocol/LastWrites.ts';
import { requestOrNotify } from '../../../store/actions.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';
import { runStore } from '../../../store/run.ts';
import { seek } from '../../../store/time/seek.ts';
import { selectClicked } from '../gestures.ts';
import type { Card } from './CardsModel.ts';
import type { CardsSampler } from './CardsSampler.ts';
import { cellLabel, fitWrites } from './fitWrites.ts';
import { useFit } from './useFit.ts';
import styles from './WriteCells.module.css';

const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  Home: -Infinity,
  End: Infinity,
};

interface WriteCellsProps {
  readonly card: Card;
  readonly row: WriteRow;
  readonly alike: readonly (readonly WriteCell[])[];
  readonly width: number;
  readonly sampler: CardsSampler;
  readonly isInteractive: boolean;
  /** On the selected card, a write can be chosen. On any other, a click selects the card. */
  readonly isSelected: boolean;
}

/** A node's last acknowledged writes. A bar marks where its history forks from another node's. */
export function WriteCells(props: WriteCellsProps) {
  const { card, row, alike, width, sampler, isInteractive, isSelected } = props;
  const fit = useFit();
  const id = useId();
  const [cursor, setCursor] = useState(-1);
  const { label, cellWidth, shared, isForked, cells, block } = fitWrites(row, alike, width, fit);
  const all = [...shared, ...cells, ...(block ? [block.cell] : [])];
  useEffect(() => () => sampler.holdWrites(false), [sampler]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = STEPS[event.key];
    if (step !== undefined) setCursor(clamp(cursor + step, 0, all.length - 1));
    else if (event.key === 'Enter') goTo(all[cursor]);
    else return;
    event.preventDefault();
  };
  return (
    <div
      className={styles.writes}
      style={{ '--cell': `${cellWidth}em` } as CSSProperties}
      data-testid="last-writes"
      data-kind={row.kind}
      data-part
    >
      {label !== '' && <span className={styles.label}>{label} </span>}
      <div
        className={styles.cells}
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a select cannot be drawn as cells
        role="listbox"
        tabIndex={isSelected ? 0 : -1}
        aria-label={fit.t('cards.writesOf', { name: card.name })}
        aria-activedescendant={all[cursor] ? `${id}-${cursor}` : undefined}
        onKeyDown={onKeyDown}
        onFocus={({ target }) => {
          if (!target.matches(':focus-visible')) return;
          setCursor(all.length - 1);
          sampler.holdWrites(true);
        }}
        onBlur={() => (setCursor(-1), sampler.holdWrites(false))}
        onPointerEnter={({ pointerType }) => sampler.holdWrites(pointerType !== 'touch')}
        onPointerLeave={() => sampler.holdWrites(false)}
        onClick={({ target, shiftKey }) => {
          if (isSelected) goTo(all[Number((target as HTMLElement).dataset['at'])]);
          else if (isInteractive) selectClicked(card.node, shiftKey);
        }}
      >
        {all.map((cell, at) => (
          <Fragment key={at}>
            {isForked && at === shared.length && <i className={styles.fork} aria-hidden />}
            {cell.followsGap && <i aria-hidden>…</i>}
            <span
              id={`${id}-${at}`}
              // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an option needs a select
              role="option"
              aria-selected={at === cursor}
              title={describeCell(fit.t, cell, card.name)}
              data-at={at}
              data-status={cell.status}
              data-held={cell.isHeld}
              data-own={(isForked && at >= shared.length) || undefined}
              data-block={cell === block?.cell || undefined}
              data-typed={cell.isTyped || undefined}
            >
              {cell === block?.cell ? block.text : cellLabel(cell.number)}
            </span>
          </Fragment>
        ))}
        {isForked && all.length === shared.length && <i className={styles.fork} aria-hidden />}
      </div>
    </div>
  );
}

function describeCell(t: T, { number, command, status, isHeld }: WriteCell, name: string): string {
  const state = status === 'safe' ? (isHeld ? 'held' : 'missing') : status;
  return t(`cards.cell_${state}`, { number, name, command: command || t('cards.noCommand') });
}

/** Pauses the run at the moment when a write was acknowledged. */
function goTo(cell: WriteCell | undefined): void {
  // A simulation with real clients cannot be rewound, and a lesson controls its own time.
  if (cell === undefined || runStore.getState().isLive || isLessonOpen(lessonStore.getState()))
    return;
  void requestOrNotify('transport.pause', null);
  seek(cell.ackedAtUs);
}
