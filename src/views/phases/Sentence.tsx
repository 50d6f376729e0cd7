import { useT } from '../../i18n/useT.ts';
import { onFrame } from '../../store/link/frameLoop.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { runStore } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import { LiveText } from '../../ui/LiveText.tsx';
import styles from './PhasesView.module.css';
import { failoverSentence } from './failoverSentence.ts';
import { failoverById } from './livePhases.ts';
import { recoveryFacts } from './sentenceWords.ts';

/**
 * Explains why the failover happened or what it is waiting for, with a countdown that updates
 * continuously.
 */
export function Sentence({ id }: { readonly id: string }) {
  const t = useT();
  const read = (): string => {
    const failover = failoverById(id);
    const { summary } = runStore.getState();
    if (failover === undefined || summary === null) return '';
    const facts = { ...recoveryFacts(summary, failover), nameOf, nowUs: runClock().nowUs };
    return failoverSentence(facts, t);
  };
  return (
    <p className={styles.sentence}>
      <LiveText subscribe={onTick} read={read} />
    </p>
  );
}

function onTick(draw: (timeMs: number) => void): () => void {
  return onFrame((_frame, timeMs) => draw(timeMs));
}
