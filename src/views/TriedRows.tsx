import { useEffect, type KeyboardEvent, type ReactNode } from 'react';
import { useT } from '../i18n/useT.ts';
import type { Future } from '../protocol/Diagnosis.ts';
import { showFuture } from '../store/time/future.ts';
import styles from './Tried.module.css';

/** One thing that was tried in a copy. */
export interface TriedRow {
  readonly name: string;
  readonly future: Future;
  /** What came of it, in words. */
  readonly outcome: string;
  readonly isBad?: boolean;
  readonly hint?: string;
  readonly action?: ReactNode;
}

interface Props {
  readonly rows: readonly TriedRow[];
  readonly watchedUs: number;
  /** A line for each, where it is enough to know that they were tried. */
  readonly isBrief?: boolean;
  /** Name of the row whose future the timeline shows. */
  readonly shown: string | undefined;
  readonly onShow: (name: string) => void;
}

/** Each with the time after it: green while everything is served. The one under the pointer or the focus is shown. */
export function TriedRows({ rows, watchedUs, isBrief = false, shown, onShow }: Props) {
  return (
    <ul className={isBrief ? styles.brief : undefined}>
      {rows.map(({ name, future, outcome, isBad, hint, action }) => (
        <li
          key={name}
          className={styles.row}
          data-shown={name === shown || undefined}
          onPointerEnter={() => onShow(name)}
        >
          <button
            type="button"
            className={styles.name}
            title={hint}
            data-tried
            aria-pressed={name === shown}
            onFocus={() => onShow(name)}
            onClick={() => onShow(name)}
            onKeyDown={moveFocus}
          >
            {name}
          </button>
          {action}
          <Service outages={future.outages} watchedUs={watchedUs} />
          <p data-bad={isBad === true || undefined}>{outcome}</p>
        </li>
      ))}
    </ul>
  );
}

/** Arrows lead through all rows of the column, whichever list they stand in. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  const all = [
    ...(event.currentTarget.closest('section')?.querySelectorAll<HTMLElement>('[data-tried]') ??
      []),
  ];
  all[all.indexOf(event.currentTarget) + by]?.focus();
}

function Service({ outages, watchedUs }: Pick<Future, 'outages'> & Pick<Props, 'watchedUs'>) {
  const share = (us: number): string => `${(us / watchedUs) * 100}%`;
  return (
    <div className={styles.service} aria-hidden>
      {outages.map(([fromUs, toUs]) => (
        <i key={fromUs} style={{ left: share(fromUs), width: share(toUs - fromUs) }} />
      ))}
    </div>
  );
}

/** The seconds above the rows. */
export function TriedScale({ watchedUs }: Pick<Props, 'watchedUs'>) {
  const t = useT();
  return (
    <p className={styles.scale} aria-hidden>
      <span>{t('proof.now')}</span>
      {[1, 2, 3].map((third) => (
        <span key={third}>+{Math.round((watchedUs * third) / 3_000_000)} s</span>
      ))}
    </p>
  );
}

/** The timeline shows what became of this row's copy for as long as the component is there. */
export function useFutureOf(row: TriedRow | undefined, atUs: number, forUs: number): void {
  const t = useT();
  const events = row?.future.events;
  const label = row === undefined ? '' : t('proof.copyWith', { what: row.name });
  useEffect(() => {
    showFuture(events === undefined || events === null ? null : { atUs, forUs, events, label });
  }, [events, label, atUs, forUs]);
  useEffect(() => () => showFuture(null), []);
}
