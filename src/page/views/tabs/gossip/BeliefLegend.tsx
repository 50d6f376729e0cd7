import { useT } from '../../shared/language/useT.ts';
import { Belief } from '../../../../model/protocol/Frame.ts';
import { isObserving, readBelief } from '../../../charts/failureDetection/beliefMatrix.ts';
import { LiveCanvas } from '../../shared/live/LiveCanvas.tsx';
import styles from './BeliefLegend.module.css';
import { useBeliefTable, type BeliefTable } from './beliefTable.ts';
import { drawBeliefSign } from './drawBeliefSign.ts';
import { beliefWord } from './useBeliefWords.ts';

const SIGNS = [Belief.pfail, Belief.fail, Belief.handshake, Belief.noaddr, Belief.unknown];

/** The legend for the symbols that the matrix has now. */
export function BeliefLegend() {
  const t = useT();
  const table = useBeliefTable((now) => now);
  const cells = table === null ? [] : listCells(table);
  const signs = SIGNS.filter((sign) => cells.some(({ belief }) => belief === sign));
  const hasDashes = cells.some(({ belief, isLinked }) => !isLinked && belief !== Belief.unknown);
  return (
    <ul className={styles.legend}>
      {signs.map((belief) => (
        <li key={belief} className={styles.item}>
          <LiveCanvas
            hasText
            className={styles.sign}
            stamp={() => String(belief)}
            draw={(surface) =>
              drawBeliefSign(surface, belief, [0, 0, surface.width, surface.height])
            }
          />
          {beliefWord(belief, t)}
        </li>
      ))}
      {hasDashes && (
        <li className={styles.item}>
          <span className={styles.dashes} aria-hidden />
          {t('gossip.noLink')}
        </li>
      )}
    </ul>
  );
}

function listCells({
  order,
  nodes,
  beliefs,
  nodeCount,
}: BeliefTable): readonly ReturnType<typeof readBelief>[] {
  return order
    .filter((observer) => isObserving(nodes, observer))
    .flatMap((observer) =>
      order
        .filter((subject) => subject !== observer)
        .map((subject) => readBelief(beliefs, nodeCount, observer, subject)),
    );
}
