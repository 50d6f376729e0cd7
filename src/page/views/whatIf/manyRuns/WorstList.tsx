import { useRef } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { undoneAfterS } from '../../../../analysis/runs/experiments/searchFaults.ts';
import type { Question } from '../../../../model/formats/questions/Question.ts';
import { worstRows } from '../../../../analysis/runs/experiments/runRows.ts';
import {
  SEARCH_SEEDS,
  type WorstCase,
  type LossDistributions,
  type WorstSearch,
} from '../../../../analysis/runs/experiments/WorstSearch.ts';
import { editQuestion, openWholeRun } from '../../../store/manyRuns/manyRuns.ts';
import { playQuestion } from '../../../store/manyRuns/playQuestion.ts';
import { Button } from '../../../ui/Button.tsx';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import styles from './Answer.module.css';
import {
  captionOf,
  describeChoice,
  describeSequence,
  formatDistribution,
  formatDistributionInline,
} from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { describeLossReason } from './describeRun.ts';
import { useWorkspace } from '../../../store/session/context.ts';

interface WorstListProps {
  readonly search: WorstSearch;
  readonly question: Question;
}

/**
 * Lists the fault sequences that lost the most writes, and the mitigations that were simulated
 * against the worst sequence.
 */
export function WorstList({ search, question }: WorstListProps) {
  const workspace = useWorkspace();
  const t = useT();
  const chart = useRef<HTMLElement>(null);
  const { findings, cures, tried, done } = search;
  if (findings === null)
    return <p className={styles.sentence}>{t('runs.worstSearching', { done })}</p>;
  if (findings.length === 0) return null;
  const title = t('runs.worstTitle', { tried });
  const top = Math.max(1, ...[...findings, ...cures].map(({ lost }) => lost.median));
  const ask = ({ faults }: WorstCase): void => {
    const choices = ['', ...cures.map(({ settings }) => settings)];
    const cases = [{ name: '', faults, metrics: ['lostWrites', 'failedOrBlockedWrites'] as const }];
    editQuestion(workspace, { ...question, choices, cases, requirements: [], worst: 0 });
    void playQuestion(workspace);
  };
  return (
    <figure ref={chart} className={styles.worst} aria-label={title}>
      <figcaption>
        <h3>{title}</h3>
        <SaveChart
          name="worst"
          title={title}
          chart={chart}
          rows={() => worstRows(search)}
          caption={captionOf(t, { ...question, seeds: SEARCH_SEEDS })}
        />
      </figcaption>
      <ol>
        {findings.map((finding, index) => {
          const row = describeSequence(t, finding.row);
          return (
            <li key={index}>
              <Loss name={row} losses={finding} top={top} />
              <span className={styles.quiet}>{describeLossReason(finding.middle.metrics)}</span>
              <span className={styles.buttons} data-no-picture>
                <Button
                  aria-label={t('runs.worstOpenRow', { row })}
                  onClick={() => void openWholeRun(workspace, search.runOf(finding))}
                >
                  {t('runs.worstOpen')}
                </Button>
                <Button aria-label={t('runs.worstAskRow', { row })} onClick={() => ask(finding)}>
                  {t('runs.worstAsk')}
                </Button>
              </span>
            </li>
          );
        })}
      </ol>
      <h3>{t('runs.cures')}</h3>
      <ul>
        {cures.map((mitigation) => (
          <li key={mitigation.settings}>
            <Loss name={describeChoice(t, mitigation.settings)} losses={mitigation} top={top} />
          </li>
        ))}
      </ul>
      <p className={styles.quiet}>
        {t('runs.worstNote', {
          seconds: undoneAfterS(search.deployment.setup),
          seeds: SEARCH_SEEDS,
        })}
      </p>
    </figure>
  );
}

function Loss({
  name,
  losses: { lost, atRisk },
  top,
}: {
  readonly name: string;
  readonly losses: LossDistributions;
  readonly top: number;
}) {
  const t = useT();
  const [median, range] = formatDistribution(t, 'lostWrites', lost);
  return (
    <>
      <span>
        {name}
        {atRisk.most > 0 &&
          ` · ${t('runs.worstAtRisk', { atRisk: formatDistributionInline(t, 'writesAtRisk', atRisk) })}`}
      </span>
      <div className={styles.bar}>
        <i style={{ width: `${(100 * lost.median) / top}%` }} />
      </div>
      <span className={styles.median}>{median}</span>
      <span className={styles.range}>{range}</span>
    </>
  );
}
