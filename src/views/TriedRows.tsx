import { useEffect, useState, type KeyboardEvent, type ReactNode } from 'react';
import { useT } from '../i18n/useT.ts';
import type { Diagnosis, Future } from '../protocol/Diagnosis.ts';
import { showFuture } from '../store/time/future.ts';
import { sayProgress } from './diagnosisWords.ts';
import styles from './Tried.module.css';
import { TriedNote, TriedTitle } from './TriedColumn.tsx';

/** One what-if simulation. */
export interface TriedRow {
  readonly name: string;
  readonly future: Future;
  /** What came of it, in words. */
  readonly outcome: string;
  readonly isBad?: boolean;
  readonly hint?: string;
  readonly action?: ReactNode;
}

interface TriedRowsProps {
  /** Those that deserve a look, each with its time in full. */
  readonly rows: readonly TriedRow[];
  /** Said in their place when all was tried and there are none. */
  readonly noRows?: string;
  /** Of these it is enough to know that they were tried. */
  readonly rest: readonly TriedRow[];
  readonly restTitle: string;
  readonly watchedUs: number;
  readonly progress: Pick<Diagnosis, 'atUs' | 'isComplete' | 'toTry' | 'untried'>;
}

/** All that was tried so far, in two lists. The timeline shows the what-if simulation of one row, initially the first. */
export function TriedRows({ rows, noRows, rest, restTitle, watchedUs, progress }: TriedRowsProps) {
  const t = useT();
  const { atUs, isComplete, toTry, untried } = progress;
  const [wanted, show] = useState('');
  const all = [...rows, ...rest];
  const row = all.find(({ name }) => name === wanted) ?? all[0];
  useFutureOf(row, atUs, watchedUs);
  const common = { watchedUs, shown: row?.name, onShow: show };
  const aside = isComplete
    ? t('proof.each', { seconds: watchedUs / 1e6 })
    : sayProgress(all.length, toTry, t);
  return (
    <>
      <TriedTitle aside={aside}>{t('proof.tried')}</TriedTitle>
      {!isComplete && (
        <progress
          className={styles.progress}
          aria-label={aside}
          {...(toTry > 0 && { max: toTry, value: all.length })}
        />
      )}
      {rows.length > 0 && <Scale watchedUs={watchedUs} />}
      <List rows={rows} {...common} />
      {isComplete && rows.length === 0 && noRows !== undefined && <TriedNote>{noRows}</TriedNote>}
      {rest.length > 0 && <TriedTitle>{restTitle}</TriedTitle>}
      <List rows={rest} isBrief {...common} />
      {untried > 0 && <TriedNote>{t('proof.untried', { count: untried })}</TriedNote>}
    </>
  );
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
function List({ rows, watchedUs, isBrief = false, shown, onShow }: Props) {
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
function Scale({ watchedUs }: Pick<Props, 'watchedUs'>) {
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

/** The timeline shows this row's what-if simulation for as long as the component is there. */
function useFutureOf(row: TriedRow | undefined, atUs: number, forUs: number): void {
  const t = useT();
  const events = row?.future.events;
  const label = row === undefined ? '' : t('proof.copyWith', { what: row.name });
  useEffect(() => {
    showFuture(events === undefined || events === null ? null : { atUs, forUs, events, label });
  }, [events, label, atUs, forUs]);
  useEffect(() => () => showFuture(null), []);
}
