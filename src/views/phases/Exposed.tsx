import { useT } from '../../i18n/useT.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { runStore, useRun } from '../../store/run.ts';
import styles from './PhasesView.module.css';
import { exposedSentence } from './exposedSentence.ts';

/** Warns about masters that no replica could replace if they failed now. */
export function Exposed() {
  const t = useT();
  // Re-render only when the nodes or the cause change. Ignore the replica's data age and key count,
  // which change constantly.
  useRun(({ summary }) =>
    JSON.stringify(summary?.exposed.map((one) => ({ ...one, ageUs: 0, keys: 0 })) ?? []),
  );
  const { summary } = runStore.getState();
  return (
    <>
      {summary?.exposed.map((one) => (
        <p key={one.id} className={styles.cause}>
          {exposedSentence(one, nameOf, t)}
        </p>
      ))}
    </>
  );
}
