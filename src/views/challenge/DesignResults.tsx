import type { ManyRuns, PlayedRun } from '../../analysis/experiments/ManyRuns.ts';
import type { RequirementResult } from '../../analysis/experiments/requirements.ts';
import type { Challenge } from '../../formats/lessons/Challenge.ts';
import { METRICS } from '../../formats/questions/metrics.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { resultsOf } from '../../lessons/challenges/judge.ts';
import { describeInvalid } from '../../sentences/runs/describeAnswer.ts';
import { formatWithUnit } from '../../sentences/runs/describeQuestion.ts';
import { playTestRun } from '../../store/challenge/playChallenge.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './Challenge.module.css';
import { Goals } from './Goals.tsx';

interface DesignResultsProps {
  readonly challenge: Challenge;
  readonly many: ManyRuns;
}

/** Shows how a design did against each goal, and opens the worst run of each. */
export function DesignResults({ challenge, many }: DesignResultsProps) {
  const t = useT();
  const results = resultsOf(many);
  const details = (at: number) => results[at] && <Measured many={many} result={results[at]} />;
  return (
    <>
      {describeInvalid(t, { many, search: null }).map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <Goals challenge={challenge} details={details} />
    </>
  );
}

function Measured({
  many,
  result,
}: {
  readonly many: ManyRuns;
  readonly result: RequirementResult;
}) {
  const t = useT();
  const { figure, within, spread, atRiskRuns, holds } = result;
  // A goal on lost writes is also missed by writes at risk.
  const harmOf = ({ figures }: PlayedRun): number =>
    METRICS[figure].of(figures) + (figure === 'lost' ? figures.atRisk : 0);
  const worst = many.played(0, result.case).reduce((a, b) => (harmOf(b) > harmOf(a) ? b : a));
  const run = many.runOf(0, result.case, worst.seed);
  return (
    <p className={styles.measured}>
      {!holds && within === spread.runs
        ? t('challenge.invalidRuns')
        : `${t('challenge.metIn', { within, runs: spread.runs })} ${describeWorst(t, result)}`}{' '}
      {atRiskRuns > 0 && t('challenge.atRiskRuns', { runs: atRiskRuns })}{' '}
      {run !== null && (
        <Button onClick={() => void playTestRun(run)}>{t('challenge.playWorst')}</Button>
      )}
    </p>
  );
}

function describeWorst(t: T, { figure, spread }: RequirementResult): string {
  if (figure === 'replaced') return t('challenge.worst_replaced', { runs: spread.some });
  if (!Number.isFinite(spread.most)) return t('challenge.neverBack');
  const value = formatWithUnit(t, figure, spread.most);
  const isNamed = figure === 'outage' || figure === 'lost';
  return t(isNamed ? `challenge.worst_${figure}` : 'challenge.worst', { value });
}
