import { isAnswered, type Experiment } from '../../../../analysis/runs/experiments/Experiment.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { runCount } from '../../../../model/formats/questions/Question.ts';
import { formatTimeLeft } from '../../../../text/sentences/manyRuns/describeProgress.ts';
import { moreSeedsOf, playMoreSeeds } from '../../../store/manyRuns/manyRuns.ts';
import { useManyRuns } from '../../../store/manyRuns/manyRunsStore.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { Button } from '../../../ui/Button.tsx';
import { useT } from '../../shared/language/useT.ts';
import styles from './Answer.module.css';

/** Offers more seeds for a finished experiment. The estimate is based on the runs that have just finished. */
export function MoreSeeds({ experiment }: { readonly experiment: Experiment }) {
  const workspace = useWorkspace();
  const t = useT();
  const state = useManyRuns((all) => all);
  const { question, msPerRun } = state;
  if (question !== experiment.many.question || !isAnswered(experiment)) return null;
  const seeds = moreSeedsOf(state);
  const left = runCount({ ...question, seeds }) - experiment.many.done;
  if (left <= 0) return null;
  const counts = { from: formatInteger(question.seeds), to: formatInteger(seeds) };
  return (
    <p className={styles.more} data-no-picture>
      <Button onClick={() => playMoreSeeds(workspace)}>{t('runs.moreSeeds')}</Button>
      {msPerRun === null
        ? t('runs.moreSeedsCounts', counts)
        : t('runs.moreSeedsCost', { ...counts, time: formatTimeLeft(left, msPerRun) })}
    </p>
  );
}
