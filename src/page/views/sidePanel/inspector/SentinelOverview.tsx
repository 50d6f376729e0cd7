import { formatClock, formatDuration } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import { ENDED } from '../../../../model/protocol/Frame.ts';
import type { SentinelView } from '../../../../model/protocol/sentinel/SentinelView.ts';
import { useNodeFacts } from '../../../store/nodeFacts.ts';
import { FactRow } from './FactRow.tsx';
import styles from './SentinelOverview.module.css';
import { SentinelQuestions } from './SentinelQuestions.tsx';
import { useSentinelViews } from './useSentinelViews.ts';
import { useRun } from '../../../store/session/context.ts';

/** Shows a Sentinel's view of each master, the other Sentinels' answers, and its current action. */
export function SentinelOverview({ node }: { readonly node: number }) {
  const facts = useNodeFacts();
  const isGone = (other: number): boolean => ENDED.includes(facts[other]?.state);
  return useSentinelViews(node).map((view) => (
    <section key={view.name} className={styles.master}>
      <SentinelQuestions view={view} isGone={isGone} />
      <Doing view={view} />
    </section>
  ));
}

/** Shows the Sentinel's current failover step, the time left, and when it may retry. */
function Doing({ view }: { readonly view: SentinelView }) {
  const t = useT();
  const nowUs = useRun((run) => run.summary?.nowUs) ?? 0;
  const { step, stepSinceUs, stepUntilUs, nextTryUs, tiltUntilUs } = view;
  return (
    <dl>
      {tiltUntilUs >= 0 && (
        <FactRow name="TILT" hint={t('sentinels.hintTilt')}>
          {t('sentinels.left', { time: formatDuration(tiltUntilUs - nowUs) })}
        </FactRow>
      )}
      <FactRow name={t('sentinels.step')} hint={t(`sentinels.step_${step}`)}>
        <code>{step}</code>
      </FactRow>
      {step !== 'none' && (
        <FactRow name={t('sentinels.spent')}>
          {formatDuration(nowUs - stepSinceUs)}
          {stepUntilUs >= nowUs &&
            `, ${t('sentinels.left', { time: formatDuration(stepUntilUs - nowUs) })}`}
        </FactRow>
      )}
      {nextTryUs >= 0 && (
        <FactRow name={t('sentinels.nextTry')} hint={t('sentinels.hintNextTry')}>
          {t('sentinels.notBefore', { time: formatClock(nextTryUs) })}
        </FactRow>
      )}
    </dl>
  );
}
