import { useEffect, useState, type KeyboardEvent, type ReactNode } from 'react';
import { useT } from '../shared/language/useT.ts';
import type { Diagnosis, WhatIfOutcome } from '../../../model/protocol/Diagnosis.ts';
import { showFuture } from '../../store/time/future.ts';
import { describeProgress } from '../../../text/sentences/diagnosis/diagnosisWords.ts';
import styles from './Tried.module.css';
import { TriedNote, TriedTitle } from './WhatIfColumn.tsx';
import { useSession } from '../../store/session/context.ts';

/** One row in the list of what-if results. */
export interface WhatIfRow {
  readonly name: string;
  readonly future: WhatIfOutcome;
  /** A description of the result. */
  readonly outcome: string;
  readonly isBad?: boolean;
  readonly hint?: string;
  readonly action?: ReactNode;
  /** The exact commands, one per line, which the user can expand below the result. */
  readonly commands?: readonly string[];
}

interface TriedRowsProps {
  /** The notable what-if results, each shown in full with its time bar. */
  readonly rows: readonly WhatIfRow[];
  /** Text shown if the what-if simulations have finished and `rows` is empty. */
  readonly noRows?: string;
  /** The other results, which are listed only briefly. */
  readonly rest: readonly WhatIfRow[];
  readonly restTitle: string;
  readonly watchedUs: number;
  readonly progress: Pick<Diagnosis, 'atUs' | 'isComplete' | 'toTry' | 'untried'>;
}

/**
 * Lists the what-if results so far in two groups: the notable results and the others. The timeline
 * shows the simulation of one row, initially the first row.
 */
export function WhatIfRows({ rows, noRows, rest, restTitle, watchedUs, progress }: TriedRowsProps) {
  const t = useT();
  const { atUs, isComplete, toTry, untried } = progress;
  const [wanted, show] = useState('');
  const all = [...rows, ...rest];
  const row = all.find(({ name }) => name === wanted) ?? all[0];
  useFutureOf(row, atUs, watchedUs);
  const common = { watchedUs, shown: row?.name, onShow: show };
  const aside = isComplete
    ? t('diagnosis.each', { seconds: watchedUs / 1e6 })
    : describeProgress(all.length, toTry, t);
  return (
    <>
      <TriedTitle aside={aside}>{t('diagnosis.tried')}</TriedTitle>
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
      {untried > 0 && <TriedNote>{t('diagnosis.untried', { count: untried })}</TriedNote>}
    </>
  );
}

interface Props {
  readonly rows: readonly WhatIfRow[];
  readonly watchedUs: number;
  /** Whether to use the compact layout, with one line of text per result. */
  readonly isBrief?: boolean;
  /** Name of the row whose simulation the timeline shows. */
  readonly shown: string | undefined;
  readonly onShow: (name: string) => void;
}

/**
 * Lists what-if results, each with a time bar that is green while all slots are served. The
 * timeline shows the simulation of the hovered or focused result.
 */
function List({ rows, watchedUs, isBrief = false, shown, onShow }: Props) {
  return (
    <ul className={isBrief ? styles.brief : undefined}>
      {rows.map(({ name, future, outcome, isBad, hint, action, commands }) => (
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
          {commands !== undefined && <Commands lines={commands} />}
        </li>
      ))}
    </ul>
  );
}

function Commands({ lines }: { readonly lines: readonly string[] }) {
  const t = useT();
  return (
    <details className={styles.commands}>
      <summary>{t('diagnosis.commands')}</summary>
      <pre>{lines.join('\n')}</pre>
    </details>
  );
}

/** Moves the focus with the up and down keys through all what-if results, across both lists. */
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

function Service({
  outages,
  watchedUs,
}: Pick<WhatIfOutcome, 'outages'> & Pick<Props, 'watchedUs'>) {
  const share = (us: number): string => `${(us / watchedUs) * 100}%`;
  return (
    <div className={styles.service} aria-hidden>
      {outages.map(([fromUs, toUs]) => (
        <i key={fromUs} style={{ left: share(fromUs), width: share(toUs - fromUs) }} />
      ))}
    </div>
  );
}

/** The time scale above the rows. */
function Scale({ watchedUs }: Pick<Props, 'watchedUs'>) {
  const t = useT();
  return (
    <p className={styles.scale} aria-hidden>
      <span>{t('diagnosis.now')}</span>
      {[1, 2, 3].map((third) => (
        <span key={third}>+{Math.round((watchedUs * third) / 3_000_000)} s</span>
      ))}
    </p>
  );
}

/** Shows this row's what-if simulation on the timeline while the component is mounted. */
function useFutureOf(row: WhatIfRow | undefined, atUs: number, forUs: number): void {
  const session = useSession();
  const t = useT();
  const outcome = row?.future;
  const label = row === undefined ? '' : t('diagnosis.copyWith', { what: row.name });
  useEffect(() => {
    showFuture(
      session,
      outcome?.events ? { atUs, forUs, events: outcome.events, outcome, label } : null,
    );
  }, [session, outcome, label, atUs, forUs]);
  useEffect(() => () => showFuture(session, null), [session]);
}
