import type { ReactNode } from 'react';
import styles from './CardSample.module.css';

export const CARD_MARKS = [
  'master',
  'replica',
  'stopped',
  'fact',
  'opinion',
  'missing',
  'harm',
  'fork',
  'arrows',
  'partition',
] as const;

type CardMark = (typeof CARD_MARKS)[number];

/** A small decorative sample of a part of the card picture, for the legend. */
export function CardSample({ mark }: { readonly mark: CardMark }) {
  return (
    <svg className={styles.sample} viewBox="0 0 52 36" width={52} height={36} aria-hidden>
      {SAMPLES[mark]}
    </svg>
  );
}

const CARD = { x: 2, y: 3, width: 48, height: 30, rx: 4 } as const;
const HEADER = 'M 2 14 V 7 Q 2 3 6 3 H 46 Q 50 3 50 7 V 14 Z';

function cell(x: number, className: string | undefined): ReactNode {
  return <rect x={x} y="10" width="14" height="16" rx="3" className={className} />;
}

function card(header: string | undefined): ReactNode {
  return (
    <>
      <path d={HEADER} className={header} />
      <rect {...CARD} className={styles.outline} />
    </>
  );
}

const SAMPLES: Readonly<Record<CardMark, ReactNode>> = {
  master: card(styles.solid),
  replica: card(styles.light),
  stopped: <rect {...CARD} className={styles.absent} />,
  fact: (
    <>
      <rect {...CARD} className={styles.absent} />
      <rect x="24" y="7" width="22" height="8" rx="4" className={styles.fact} />
    </>
  ),
  opinion: (
    <>
      {card(styles.light)}
      <path d="M 8 27 H 38" className={styles.opinion} />
    </>
  ),
  missing: (
    <>
      {cell(2, styles.held)}
      {cell(19, styles.held)}
      {cell(36, styles.absent)}
    </>
  ),
  harm: (
    <>
      {cell(9, styles.harm)}
      <path d="M 9 18 L 17 10 M 10 25 L 22 13 M 17 26 L 23 20" className={styles.hatch} />
      {cell(29, styles.harm)}
      <path d="M 31 18 H 41" className={styles.cross} />
    </>
  ),
  fork: (
    <>
      {cell(6, styles.held)}
      <path d="M 26 7 V 29" className={styles.fork} />
      {cell(32, styles.solid)}
    </>
  ),
  arrows: (
    <>
      <path d="M 3 10 H 48 M 43 6 L 48 10 L 43 14" className={styles.link} />
      <path d="M 3 26 H 48" className={styles.absent} />
      <path d="M 22 22 L 30 30 M 30 22 L 22 30" className={styles.cross} />
    </>
  ),
  partition: <path d="M 2 18 H 50" className={styles.partition} />,
};
