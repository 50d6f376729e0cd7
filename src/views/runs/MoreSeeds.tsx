import { isAnswered, type Experiment } from '../../analysis/experiments/Experiment.ts';
import { formatInteger } from '../../charts/formatQuantity.ts';
import { runCount } from '../../formats/questions/Question.ts';
import { useT } from '../../i18n/useT.ts';
import { playFullSeeds, useManyRuns } from '../../store/runs/manyRuns.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './Answer.module.css';

/** Time estimates longer than this are given in minutes. */
const SECONDS_MAX = 90;

/**
 * Offers to rerun a built-in experiment with all of its random seeds instead of only a subset. The
 * time estimate is based on the runs that have just finished.
 */
export function MoreSeeds({ experiment }: { readonly experiment: Experiment }) {
  const t = useT();
  const { question, fullSeeds, elapsedMs } = useManyRuns((state) => state);
  if (question !== experiment.many.question || !isAnswered(experiment)) return null;
  const runs = runCount({ ...question, seeds: fullSeeds });
  if (runs <= runCount(question)) return null;
  const seconds = Math.ceil((elapsedMs * fullSeeds) / question.seeds / 1_000);
  const time = seconds > SECONDS_MAX ? `${Math.round(seconds / 60)} min` : `${seconds} s`;
  return (
    <p className={styles.more} data-no-picture>
      <Button onClick={playFullSeeds}>{t('runs.moreSeeds', { seeds: fullSeeds })}</Button>
      {t('runs.moreSeedsCost', { runs: formatInteger(runs), time })}
    </p>
  );
}
