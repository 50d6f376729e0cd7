import { useT } from '../../shared/language/useT.ts';
import type { Experiment } from '../../../../analysis/runs/experiments/Experiment.ts';
import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import { useManyRuns } from '../../../store/manyRuns/manyRunsStore.ts';
import { stopPlaying } from '../../../store/manyRuns/playQuestion.ts';
import styles from './Answer.module.css';

import { describeWarnings } from '../../../../text/sentences/manyRuns/describeAnswer.ts';
import { describeBasis } from '../../../../text/sentences/manyRuns/describeBasis.ts';
import { listSweeps } from '../../../../text/plot/readPlot.ts';
import { PlotAnswer } from './PlotAnswer.tsx';
import { WorstList } from './WorstList.tsx';
import { Button } from '../../../ui/Button.tsx';
import { forecastOf } from '../../../../analysis/runs/experiments/forecast.ts';
import { describeForecast } from '../../../../text/sentences/manyRuns/describeForecast.ts';
import { useWorkspace } from '../../../store/session/context.ts';

interface AnswerProps {
  readonly experiment: Experiment;
}

/** Shows an experiment's results, as plots. It updates as runs finish. */
export function Answer({ experiment }: AnswerProps) {
  const t = useT();
  useManyRuns((state) => state.version);
  const isChanged = useManyRuns(({ question }) => question !== experiment.many.question);
  const { many, search } = experiment;

  return (
    <>
      {isChanged && <p className={styles.note}>{t('runs.changed')}</p>}
      <PlotAnswer experiment={experiment} sweeps={listSweeps(many)}>
        {many.question.requirements.length > 0 && <Uncertainty many={many} />}
        <Warnings many={many} />
      </PlotAnswer>
      {search !== null && <WorstList search={search} question={many.question} />}
      <Basis many={many} />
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
