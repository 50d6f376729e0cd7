import { useT } from '../../i18n/useT.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { runStore, useRun } from '../../store/run.ts';
import styles from './PhasesView.module.css';
import { activeCauseSentence } from './activeCauseSentence.ts';

/** Shows the problems that currently block writes or would block the next failover. */
export function ActiveCauses() {
  const t = useT();
  // Select the causes as a JSON string, so that the component re-renders only when they change and
  // not on every status update from the simulation.
  useRun(({ summary }) => JSON.stringify(summary?.causes ?? []));
  const { summary } = runStore.getState();
  return summary?.causes.map((cause) => (
    <p key={`${cause.id} ${cause.name} ${cause.nodes[0]}`} className={styles.cause}>
      {activeCauseSentence(cause, nameOf, t)}
    </p>
  ));
}
