import { isAnswered, type Experiment } from '../../analysis/experiments/Experiment.ts';
import { formatInteger } from '../../charts/formatQuantity.ts';
import { runCount } from '../../formats/questions/Question.ts';
import { useT } from '../../i18n/useT.ts';
import { playFullSeeds, useManyRuns } from '../../store/runs/manyRuns.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './Answer.module.css';
import { formatTimeLeft } from '../../sentences/runs/describeProgress.ts';

/**
 * Offers to run the remaining random seeds of a built-in experiment. The time estimate is based on
 * the runs that have just finished.
 */
export function MoreSeeds({ experiment }: { readonly experiment: Experiment }) {
  const t = useT();
  const { question, fullSeeds, elapsedMs } = useManyRuns((state) => state);
  if (question !== experiment.many.question || !isAnswered(experiment)) return null;
  const runs = runCount({ ...question, seeds: fullSeeds });
  const { done } = experiment.many;
  if (runs <= done) return null;
  const time = formatTimeLeft(done, runs, elapsedMs);
  return (
    <p className={styles.more} data-no-picture>
      <Button onClick={playFullSeeds}>{t('runs.moreSeeds', { seeds: fullSeeds })}</Button>
      {t('runs.moreSeedsCost', { runs: formatInteger(runs - done), time })}
    </p>
  );
}
