import { useT } from '../../shared/language/useT.ts';
import type { PredictionOption } from '../../../../model/formats/lessons/Lesson.ts';
import {
  canRepeat,
  correctOptionOf,
  type LessonState,
} from '../../../../content/lessons/LessonState.ts';
import { OTHER_SEEDS, seedAfter, type OtherRun } from '../../../../content/lessons/otherSeeds.ts';
import { spreadIn } from '../../../../content/lessons/formatStep.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { useOtherRuns } from '../../../store/lesson/otherRuns.ts';
import { repeatStep } from '../../../store/lesson/playLesson.ts';
import { formatMetric, useLocalized } from '../../shared/labels/useLocalized.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './OtherRuns.module.css';

/**
 * Shows one dot for each of twenty runs with other seeds. A dot is filled if its run had the same
 * result as the original run. Clicking a dot plays that run.
 */
export function OtherRuns() {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const state = useLesson((lesson) => lesson.state);
  const { runs, error } = useOtherRuns();
  if (state === null || runs === null) return null;
  const typical = correctOptionOf(state, state.first ?? state.facts);
  const correctIn = ({ facts }: OtherRun): PredictionOption | undefined =>
    facts ? correctOptionOf(state, facts) : undefined;
  const wordsFor = (correct: PredictionOption | undefined): string =>
    correct ? localize(correct.text) : t('lesson.otherwise');
  const counts = [...new Set([typical, ...runs.map(correctIn)])].map((correct) => {
    const count = runs.filter((run) => correctIn(run) === correct).length;
    return t('lesson.inSoMany', { result: wordsFor(correct), count, of: runs.length });
  });
  const seeds = Array.from({ length: OTHER_SEEDS }, (_, at) => seedAfter(state.seed, at));
  return (
    <aside
      className={styles.strip}
      aria-label={t('lesson.otherSeeds')}
      aria-busy={runs.length < OTHER_SEEDS && error === null}
    >
      <div className={styles.dots}>
        {seeds.map((seed) => {
          const run = runs.find((one) => one.seed === seed);
          const name = t('lesson.ofSeed', { seed, result: run ? wordsFor(correctIn(run)) : '…' });
          return (
            <button
              key={seed}
              type="button"
              title={name}
              aria-label={name}
              aria-current={seed === state.facts.setup.seed || undefined}
              data-came={run && (correctIn(run) === typical ? 'alike' : 'otherwise')}
              onClick={() => canRepeat(state) && void repeatStep(workspace, seed)}
            />
          );
        })}
      </div>
      <p>
        {error ? t('notices.problem', { text: error.text }) : counts.join(' · ')}{' '}
        <Spread state={state} runs={runs} />
      </p>
    </aside>
  );
}

function Spread({
  state,
  runs,
}: {
  readonly state: LessonState;
  readonly runs: readonly OtherRun[];
}) {
  const t = useT();
  const sentence = state.lesson.steps[state.at]?.text.en ?? '';
  const spread = spreadIn(
    sentence,
    runs.flatMap(({ facts }) => facts ?? []),
    formatMetric,
  );
  if (spread === null) return null;
  const metric = t(`lesson.subject_${spread.metric}`);
  return <span>{t('lesson.figureBetween', { ...spread, metric })}</span>;
}
