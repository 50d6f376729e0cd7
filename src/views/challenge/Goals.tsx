import { Square, SquareCheck, SquareX } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Challenge } from '../../formats/lessons/Challenge.ts';
import { useT } from '../../i18n/useT.ts';
import { useAttempt } from '../../store/challenge/playChallenge.ts';
import { useLocalized } from '../labels/useLocalized.ts';
import styles from './Challenge.module.css';

const ICONS = { unchecked: Square, met: SquareCheck, missed: SquareX } as const;

interface GoalsProps {
  readonly challenge: Challenge;
  /** Returns the measurements to show below the goal with this index. */
  readonly details?: (at: number) => ReactNode;
}

/** The challenge's goals, each marked with the result of the last check. */
export function Goals({ challenge, details }: GoalsProps) {
  const t = useT();
  const localize = useLocalized();
  const verdict = useAttempt(({ checked }) => checked?.verdict);
  return (
    <ul className={styles.goals} aria-label={t('challenge.goals')}>
      {challenge.goals.map(({ text }, at) => {
        const state = verdict?.ok ? (verdict.value.goals[at] ? 'met' : 'missed') : 'unchecked';
        const Icon = ICONS[state];
        return (
          <li key={text.en} data-state={state}>
            <Icon size={16} aria-hidden />
            <div>
              <span className="visually-hidden">{t(`challenge.goal_${state}`)} </span>
              {localize(text)}
              {details?.(at)}
            </div>
          </li>
        );
      })}
    </ul>
  );
}
