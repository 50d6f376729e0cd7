import { useT } from '../../i18n/useT.ts';
import { onFrame } from '../../store/link/frameLoop.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { runStore } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import { LiveText } from '../../ui/LiveText.tsx';
import styles from './PhasesView.module.css';
import { failoverSentence } from './failoverSentence.ts';
import { failoverById } from './livePhases.ts';

/**
 * Explains why the failover happened or what it is waiting for, with a countdown that updates
 * continuously.
 */
export function Sentence({ id }: { readonly id: string }) {
  const t = useT();
  const read = (): string => {
    const failover = failoverById(id);
    if (failover === undefined) return '';
    const { summary } = runStore.getState();
    const facts = {
      failover,
      nameOf,
      nowUs: runClock().nowUs,
      hasClients: (summary?.clients.clients ?? 0) > 0,
    };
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
