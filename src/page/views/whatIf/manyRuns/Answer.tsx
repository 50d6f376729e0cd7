import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT } from '../../shared/language/useT.ts';
import type { MetricName } from '../../../../model/formats/questions/metrics.ts';
import { isAnswered, type Experiment } from '../../../../analysis/runs/experiments/Experiment.ts';
import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import { runCount } from '../../../../model/formats/questions/Question.ts';
import { useManyRuns, playFullSeeds, stopPlaying } from '../../../store/manyRuns/manyRuns.ts';
import styles from './Answer.module.css';
import { MetricChart } from './MetricChart.tsx';
import { MetricTable } from './MetricTable.tsx';
import {
  describeAnswer,
  describeWarnings,
} from '../../../../text/sentences/manyRuns/describeAnswer.ts';
import {
  describeBasis,
  describeUnwritten,
} from '../../../../text/sentences/manyRuns/describeBasis.ts';
import { captionOf } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { listAskedMetrics } from '../../../../analysis/runs/experiments/factors/listAskedMetrics.ts';
import { listSweeps } from '../../../../text/plot/readPlot.ts';
import { PlotAnswer } from './PlotAnswer.tsx';
import { WorstList } from './WorstList.tsx';
import { Button } from '../../../ui/Button.tsx';
import { formatTimeLeft } from '../../../../text/sentences/manyRuns/describeProgress.ts';
import { forecastOf } from '../../../../analysis/runs/experiments/forecast.ts';
import { describeForecast } from '../../../../text/sentences/manyRuns/describeForecast.ts';
import { useWorkspace } from '../../../store/session/context.ts';

interface AnswerProps {
  readonly experiment: Experiment;
}

/** Shows an experiment's results, as plots if it has factors. It updates as runs finish. */
export function Answer({ experiment }: AnswerProps) {
  const t = useT();
  useManyRuns((state) => state.version);
  const isChanged = useManyRuns(({ question }) => question !== experiment.many.question);
  const { many, search } = experiment;
  const sweeps = listSweeps(many);
  const hasRequirements = many.question.requirements.length > 0;
  return (
    <>
      {isChanged && <p className={styles.note}>{t('runs.changed')}</p>}
      {sweeps.length === 0 ? (
        <ChoicesAnswer experiment={experiment} />
      ) : (
        <>
          <PlotAnswer experiment={experiment} sweeps={sweeps}>
            {hasRequirements && <Uncertainty many={many} />}
            <MoreSeeds experiment={experiment} />
            <Warnings many={many} />
          </PlotAnswer>
          <Basis many={many} />
        </>
      )}
      {search !== null && <WorstList search={search} question={many.question} />}
    </>
  );
}

function Basis({ many }: { readonly many: ManyRuns }) {
  const t = useT();
  return (
    <p className={styles.basis} data-testid="basis">
      {describeBasis(t, many.question).join(' ')}
    </p>
  );
}

function Warnings({ many }: { readonly many: ManyRuns }) {
  const t = useT();
  return describeWarnings(t, many).map((warning, index) => (
    <p key={index} className={styles.note}>
      {warning}
    </p>
  ));
}

/** The verdict on a list of choices, with a row of dots for each choice and metric. */
function ChoicesAnswer({ experiment }: AnswerProps) {
  const t = useT();
  const isPlaying = useManyRuns((state) => state.isPlaying);
  const { many } = experiment;
  const [verdict, ...reasons] = describeAnswer(t, experiment);
  const runs = runCount(many.question);
  const caption = captionOf(t, many.question);
  const charts = chartsOf(many);
  return (
    <>
      {(verdict !== undefined || (isPlaying && runs > 0)) && (
        <div
          className={styles.sentence}
          aria-live="polite"
          data-testid="verdict"
          aria-busy={!isAnswered(experiment)}
        >
          {verdict !== undefined && many.done < runs && (
            <span className={styles.soFar}>
              {t('runs.soFar', { done: formatInteger(many.done), runs: formatInteger(runs) })}{' '}
            </span>
          )}
          <b>{verdict ?? t('runs.starting')}</b>
          {reasons.map((reason, index) => (
            <p key={index}>{reason}</p>
          ))}
        </div>
      )}
      {verdict === undefined && !isPlaying && runs > 0 && (
        <p className={styles.sentence}>{t('runs.stoppedEarly')}</p>
      )}
      <Uncertainty many={many} />
      <MoreSeeds experiment={experiment} />
      <Basis many={many} />
      <Warnings many={many} />
      {many.done > 0 && (
        <>
          <div className={styles.charts}>
            {charts.map(([inCase, metric]) => (
              <MetricChart
                key={`${inCase} ${metric}`}
                many={many}
                inCase={inCase}
                metric={metric}
                caption={caption}
              />
            ))}
          </div>
          <p className={styles.legend}>{t('runs.legend')}</p>
          <MetricTable many={many} />
          {charts.every(([, metric]) => metric !== 'failedOrBlockedWrites') && (
            <p className={styles.legend}>{describeUnwritten(t, many)}</p>
          )}
        </>
      )}
    </>
  );
}

/**
 * Returns the charts to show: the metrics that each fault scenario lists or that a requirement
 * refers to, followed by lost and at-risk writes if there are any.
 */
function chartsOf(many: ManyRuns): readonly (readonly [inCase: number, metric: MetricName])[] {
  const { cases, choices } = many.question;
  const asked = listAskedMetrics(many.question);
  const losses = [...cases.keys()]
    .flatMap((inCase) =>
      (['lostWrites', 'writesAtRisk'] as const).map((loss) => [inCase, loss] as const),
    )
    .filter(([inCase, loss]) => !asked.some(([other, one]) => other === inCase && one === loss))
    .filter(([inCase, loss]) =>
      choices.some((_, choice) => many.values(choice, inCase, loss).some((count) => count > 0)),
    );
  return [...asked, ...losses];
}

/**
 * Offers to run the remaining random seeds of a built-in experiment. The time estimate is based on
 * the runs that have just finished.
 */
function MoreSeeds({ experiment }: { readonly experiment: Experiment }) {
  const workspace = useWorkspace();
  const t = useT();
  const { question, fullSeeds, elapsedMs } = useManyRuns((state) => state);
  if (question !== experiment.many.question || !isAnswered(experiment)) return null;
  const runs = runCount({ ...question, seeds: fullSeeds });
  const { done } = experiment.many;
  if (runs <= done) return null;
  const time = formatTimeLeft(done, runs, elapsedMs);
  return (
    <p className={styles.more} data-no-picture>
      <Button onClick={() => playFullSeeds(workspace)}>
        {t('runs.moreSeeds', { seeds: fullSeeds })}
      </Button>
      {t('runs.moreSeedsCost', { runs: formatInteger(runs - done), time })}
    </p>
  );
}

/** Shows how certain a preliminary answer is, and offers to stop once its verdict is decided. */
function Uncertainty({ many }: { readonly many: ManyRuns }) {
  const workspace = useWorkspace();
  const t = useT();
  const isPlaying = useManyRuns((state) => state.isPlaying);
  const forecast = forecastOf(many);
  if (forecast === null) return null;
  const [summary, ...choices] = describeForecast(t, many.question, forecast);
  return (
    <div className={styles.uncertainty} data-testid="uncertainty">
      <b>{summary}</b>
      {choices.map((line, index) => (
        <p key={index}>{line}</p>
      ))}
      {forecast.isDecided && isPlaying && (
        <Button look="strong" onClick={() => stopPlaying(workspace)} data-no-picture>
          {t('runs.stopDecided')}
        </Button>
      )}
    </div>
  );
}
