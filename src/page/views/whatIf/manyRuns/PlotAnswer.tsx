import { Fragment, type ReactNode } from 'react';
import type { Experiment } from '../../../../analysis/runs/experiments/Experiment.ts';
import type { Sweep } from '../../../../analysis/runs/experiments/factors/readSweep.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { runCount } from '../../../../model/formats/questions/Question.ts';
import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import { describeAnswer } from '../../../../text/sentences/manyRuns/describeAnswer.ts';
import { describeFindings } from '../../../../text/sentences/manyRuns/describeFindings.ts';
import { describeProgress } from '../../../../text/sentences/manyRuns/describeProgress.ts';
import { useManyRuns } from '../../../store/manyRuns/manyRunsStore.ts';
import { useT } from '../../shared/language/useT.ts';
import { MoreSeeds } from './MoreSeeds.tsx';
import styles from './Plot.module.css';
import { SweepChart } from './SweepChart.tsx';
import { describeSource } from '../../../../text/sentences/manyRuns/describeSource.ts';

interface PlotAnswerProps {
  readonly experiment: Experiment;
  readonly sweeps: readonly Sweep[];
  /** The notes between the headline and the plots. */
  readonly children: ReactNode;
}

/** The headline and the plots of an experiment. The headline shows the progress until the runs end. */
export function PlotAnswer({ experiment, sweeps, children }: PlotAnswerProps) {
  const t = useT();
  const { isPlaying, msPerRun } = useManyRuns((state) => state);
  const { many } = experiment;
  const runs = runCount(many.question);
  const isRunning = isPlaying && many.done < runs;
  const counts = { done: formatInteger(many.done), runs: formatInteger(runs), count: runs };
  const [headline = t(isPlaying ? 'runs.starting' : 'runs.stoppedEarly'), ...sentences] = isRunning
    ? [describeProgress(t, many, runs, msPerRun)]
    : [...describeAnswer(t, experiment), ...describeSource(t, many)];
  const finished = t(many.done < runs ? 'runs.plotHintStopped' : 'runs.plotHint', counts);
  const [first, ...further] = sweeps;
  const hint = isRunning ? t('runs.plotHintRunning') : finished;
  return (
    <>
      <div className={first && styles.first}>
        <div
          className={styles.headline}
          aria-live="polite"
          aria-busy={isPlaying}
          data-testid="verdict"
        >
          <b>{headline}</b>
          <p>{joinSentences(first ? [...sentences, hint] : sentences)}</p>
        </div>
        {children}
        {first && (
          <SweepChart key={keyOf(first)} many={many} sweep={first}>
            <MoreSeeds experiment={experiment} />
          </SweepChart>
        )}
      </div>
      {further.map((sweep) => (
        <Fragment key={keyOf(sweep)}>
          <p className={styles.finding}>
            {!isRunning && joinSentences(describeFindings(t, sweep))}
          </p>
          <SweepChart many={many} sweep={sweep} />
        </Fragment>
      ))}
    </>
  );
}

function keyOf({ inCase, metric }: Sweep): string {
  return `${inCase} ${metric}`;
}
