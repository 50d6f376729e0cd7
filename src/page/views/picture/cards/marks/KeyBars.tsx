import type { BarsLine } from '../CardsModel.ts';
import { longestOf } from '../Phrase.ts';
import { BARS_MAX } from '../readKeyBars.ts';
import { useFit } from '../useFit.ts';
import styles from './Marks.module.css';

/** The distance from one bar to the next, in em, and the share of it that a bar fills. */
const PITCH = { most: 0.57, leastBesideText: 0.36 };
const FILL = 0.62;
const GAP = 0.6;
/** The width of the longest usual text, so that the bars keep their size while the number grows. */
const TEXT_WIDTH = 5.1;
/** A narrow card, such as that of a slide, keeps only the room for a number of three digits. */
const SHORT_TEXT_WIDTH = 4.5;

/** A node's keys as bars, followed by their number if there is room. */
export function KeyBars({
  line,
  width,
}: {
  readonly line: Pick<BarsLine, 'solid' | 'hollow' | 'atRisk' | 'phrase'>;
  readonly width: number;
}) {
  const { t, all } = useFit();
  const { solid, hollow, atRisk, phrase } = line;
  const pitch = Math.min(PITCH.most, choosePitch(width));
  const [text = ''] = all([phrase], width - BARS_MAX * pitch - GAP / 2);
  const ends = [0, solid - atRisk, solid, solid + hollow, BARS_MAX];
  return (
    <p className={styles.keyBars} data-bars={solid}>
      <svg
        style={{ width: `${BARS_MAX * pitch}em` }}
        viewBox={`0 0 ${BARS_MAX * pitch} 1.25`}
        preserveAspectRatio="none"
        aria-hidden
      >
        {(['solid', 'atRisk', 'hollow', 'empty'] as const).map((kind, at) => (
          <path key={kind} data-bar={kind} d={barsPath(ends[at] ?? 0, ends[at + 1] ?? 0, pitch)} />
        ))}
      </svg>
      <span className={text ? undefined : 'visually-hidden'}>{text || longestOf(t, phrase)} </span>
    </p>
  );
}

function choosePitch(width: number): number {
  const beside = (textWidth: number): number => (width - GAP - textWidth) / BARS_MAX;
  if (beside(SHORT_TEXT_WIDTH) < PITCH.leastBesideText) return width / BARS_MAX;
  return Math.max(PITCH.leastBesideText, beside(TEXT_WIDTH));
}

function barsPath(first: number, end: number, pitch: number): string {
  const width = (pitch * FILL - 0.08).toFixed(2);
  return Array.from(
    { length: end - first },
    (_, at) => `M${((first + at) * pitch + 0.05).toFixed(2)} .06h${width}v1.13h-${width}z`,
  ).join('');
}
