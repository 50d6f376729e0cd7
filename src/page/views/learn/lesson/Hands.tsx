/** A show of hands: the presenter enters a count for each option, and the result draws the counts. */
import { Check } from 'lucide-react';
import { correctOptionOf, type LessonState } from '../../../../content/lessons/LessonState.ts';
import { predictionBefore } from '../../../../content/lessons/predictions.ts';
import { countHands, HANDS_MAX, useHands } from '../../../store/lesson/hands.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { useT } from '../../shared/language/useT.ts';
import styles from './Hands.module.css';

interface HandCountProps {
  readonly state: LessonState;
  readonly option: number;
  readonly label: string;
}

export function HandCount({ state, option, label }: HandCountProps) {
  const t = useT();
  const count = useHands(state.lesson, state.at)[option] ?? 0;
  return (
    <input
      className={styles.count}
      type="number"
      min={0}
      max={HANDS_MAX}
      placeholder={t('lesson.hands')}
      aria-label={t('lesson.handsFor', { option: label })}
      value={count || ''}
      onChange={(event) => countHands(state, option, event.target.valueAsNumber)}
      data-hand-count={option}
    />
  );
}

export function HandsChart({ state }: { readonly state: LessonState }) {
  const t = useT();
  const localize = useLocalized();
  const asked = predictionBefore(state.lesson, state.at);
  const counts = useHands(state.lesson, asked);
  const most = Math.max(0, ...counts);
  if (most === 0) return null;
  const correct = correctOptionOf(state, state.facts);
  return (
    <ul className={styles.chart} aria-label={t('lesson.handsUp')}>
      {state.lesson.steps[asked]?.prediction?.options.map((option, place) => (
        // oxlint-disable-next-line react/no-array-index-key -- two options may have the same text
        <li key={place} data-correct={option === correct || undefined}>
          <span>
            {option === correct && <Check size={16} aria-label={t('lesson.right')} />}
            {localize(option.text)}
          </span>
          <span
            className={styles.bar}
            style={{ width: `${((counts[place] ?? 0) / most) * 7}em` }}
          />
          <b>{counts[place] ?? 0}</b>
        </li>
      ))}
    </ul>
  );
}
