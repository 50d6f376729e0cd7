import { isInterrupted } from '../../../../analysis/runs/headline/moveHeadline.ts';
import { useT } from '../../shared/language/useT.ts';
import type { OpenSlot } from '../../../../model/protocol/SlotMigration.ts';
import { FixPlan } from './FixPlan.tsx';
import styles from './OpenSlotView.module.css';
import type { SlotMoves } from './useMoves.ts';
import { useRun } from '../../../store/session/context.ts';

/** The repair of an open slot or, while redis-cli is running, the replies that the clients have had. */
export function OpenSlotView({
  moves,
  open,
}: {
  readonly moves: SlotMoves;
  readonly open: OpenSlot;
}) {
  const t = useT();
  const { isAtWork } = moves;
  const isLeft = useRun(({ summary }) => !isAtWork && !!summary && isInterrupted(open, summary));
  return (
    <section className={styles.glass} aria-label={t('slots.openSlot', { slot: open.slot })}>
      {isLeft && (
        <h3>
          {t('slots.openSlot', { slot: open.slot })}
          <span className={styles.state}>{t('slots.leftOpen')}</span>
        </h3>
      )}
      {!isAtWork && <FixPlan open={open} all={moves.open.length} />}
      {isAtWork && moves.operator !== null && <Answers moves={moves} />}
    </section>
  );
}

function Answers({ moves: { operator } }: { readonly moves: SlotMoves }) {
  const t = useT();
  if (operator === null || operator.answers.ok === 0) return null;
  const { ok, ask, moved, errors } = operator.answers;
  return (
    <table className={styles.answers}>
      <caption>{t('slots.answersSince')}</caption>
      <thead>
        <tr>
          <th scope="col">{t('slots.answerValue')}</th>
          <th scope="col">ASK</th>
          <th scope="col">MOVED</th>
          <th scope="col">{t('slots.answerErrors')}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <td>{ok}</td>
          <td>{ask}</td>
          <td>{moved}</td>
          <td>{errors}</td>
        </tr>
      </tbody>
    </table>
  );
}
