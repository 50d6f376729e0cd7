import { ChartScatter } from 'lucide-react';
import { hasActions } from '../../../../analysis/runs/compare/pairFaults.ts';
import { pairQuestion, pairSeeds } from '../../../../analysis/runs/compare/pairQuestion.ts';
import { defaultCase } from '../../../../analysis/runs/experiments/defaultCases.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { Answer } from '../../../../model/protocol/messages.ts';
import type { RunPair } from '../../../../model/protocol/RunPair.ts';
import { addFaults } from '../../../store/compare/editPair.ts';
import { EMBEDDING } from '../../../store/embedding.ts';
import { notify } from '../../../store/notices.ts';
import { openQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Compare.module.css';
import { describeOutcome } from './describeOutcome.ts';
import { describeBasis, describeNoQuestion, describePairError } from './describePair.ts';
import { NoEffect } from './NoEffect.tsx';
import type { Compared } from './useSides.ts';
import { needNoFault } from '../../../../analysis/runs/experiments/planRuns.ts';
import { useWorkspace } from '../../../store/session/context.ts';

interface HeadlineProps {
  readonly pair: RunPair;
  readonly answer: Answer<Compared> | null;
}

export function PairHeadline({ pair, answer }: HeadlineProps) {
  const t = useT();
  const isValid = answer?.ok !== false;
  return (
    <div className={styles.headline}>
      <div>
        <p className={styles.verdict} aria-live="polite" data-testid="compare-headline">
          {headlineOf(t, { pair, answer })}
        </p>
        {answer?.ok && <NoEffect sides={answer.value.sides} />}
        {isValid && <p className={styles.basis}>{describeBasis(t, pair)}</p>}
      </div>
      {isValid && <MainButton pair={pair} />}
    </div>
  );
}

function hasOutcome(pair: RunPair): boolean {
  return hasActions(pair) || needNoFault(pair);
}

function headlineOf(t: T, { pair, answer }: HeadlineProps): string {
  if (answer === null) return t('compare.simulating');
  if (!answer.ok) return describePairError(answer.error, pair);
  return hasOutcome(pair) ? describeOutcome(t, answer.value.sides) : t('compare.noFault');
}

function MainButton({ pair }: Pick<HeadlineProps, 'pair'>) {
  const workspace = useWorkspace();
  const t = useT();
  if (!hasOutcome(pair))
    return (
      <Button
        look="strong"
        onClick={() => addFaults(pair, defaultCase('kill', pair[0].setup).faults, 0)}
      >
        {t('compare.killMaster')}
      </Button>
    );
  if (EMBEDDING !== null) return null;
  const check = (): void => {
    const question = pairQuestion(pair);
    if (question === null) notify('noQuestion', 'bad', {}, describeNoQuestion(t, pair));
    else openQuestion(workspace, question);
  };
  return (
    <Button look="strong" onClick={check}>
      <ChartScatter size={16} aria-hidden />
      {t('compare.check', { seeds: pairSeeds(pair) })}
    </Button>
  );
}
