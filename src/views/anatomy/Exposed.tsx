import { useT } from '../../i18n/useT.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { runStore, useRun } from '../../store/run.ts';
import styles from './Anatomy.module.css';
import { exposedSentence } from './exposedSentence.ts';

/** Masters that no replica could replace if they failed now, said while there is time to change that. */
export function Exposed() {
  const t = useT();
  // Ages grow all the time: it renders when somebody else, or something else, is concerned.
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
