import { Pause, Play, Skull, StepForward } from 'lucide-react';
import { countTransfers } from '../../../charts/slots/movePlan.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { OperatorView } from '../../../../model/protocol/SlotMigration.ts';
import {
  answerProgram,
  continueProgram,
  isConsoleJob,
  killProgram,
  stopProgram,
} from '../../../store/console/backgroundJob.ts';
import { stopOperation } from '../../../store/operations.ts';
import { Button } from '../../../ui/Button.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './MoveProgress.module.css';

interface MoveProgressProps {
  readonly operator: OperatorView;
  readonly onNextKeys: () => void;
}

/** Shows the progress of a `redis-cli --cluster` job, and its controls. */
export function MoveProgress({ operator, onNextKeys }: MoveProgressProps) {
  const session = useSession();
  const t = useT();
  const { transfers, done, state } = operator;
  const total = countTransfers(transfers);
  const isAtomic = useRun(({ summary }) => summary?.atomicMigrations?.some(({ cancel }) => cancel));
  return (
    <div className={styles.progress}>
      <strong>{useWay(operator)}</strong>
      {total > 0 && (
        <>
          <progress
            className={styles.bar}
            value={done}
            max={total}
            aria-label={t('slots.progress')}
          />
          <span>
            {t('slots.doneOf', { done: formatInteger(done), total: formatInteger(total) })}
          </span>
        </>
      )}
      <span className={styles.time}>{useTimeText(t, operator, total)}</span>
      <span className={styles.actions}>
        {state === 'asking' && (
          <Button look="strong" onClick={() => void answerProgram(session, operator, 'yes')}>
            {t('slots.answerYes')}
          </Button>
        )}
        {state === 'running' && !isAtomic && (
          <Button title={t('slots.nextHint')} onClick={onNextKeys}>
            <StepForward size={14} aria-hidden />
            {t('slots.next')}
          </Button>
        )}
        <JobButtons operator={operator} isAtomic={isAtomic === true} />
      </span>
    </div>
  );
}

interface JobButtonsProps {
  readonly operator: OperatorView;
  readonly isAtomic: boolean;
}

/** A typed job can be suspended or killed. The job of an operation ends with that operation. */
function JobButtons({ operator, isAtomic }: JobButtonsProps) {
  const session = useSession();
  const t = useT();
  const isStopped = operator.state === 'stopped';
  const id = useRun(
    ({ summary }) => summary?.operations?.find(({ state }) => state === 'running')?.id,
  );
  if (id !== undefined && !isConsoleJob(operator))
    return <Button onClick={() => void stopOperation(session, id)}>{t('slots.stop')}</Button>;
  return (
    <>
      {' '}
      <Button
        title={t(isStopped ? 'slots.goOnHint' : 'slots.pauseHint')}
        onClick={() => void (isStopped ? continueProgram : stopProgram)(session, operator)}
      >
        {isStopped ? <Play size={14} aria-hidden /> : <Pause size={14} aria-hidden />}
        {t(isStopped ? 'slots.goOn' : 'slots.pauseIt')}
      </Button>
      <Button
        look="danger"
        title={t(isAtomic ? 'slots.atomicKillHint' : 'slots.killHint')}
        onClick={() => void killProgram(session, operator)}
      >
        <Skull size={14} aria-hidden />
        {t('slots.kill', { program: operator.argv[0] ?? '' })}
      </Button>
    </>
  );
}

/**
 * Returns a label for a redis-cli job, such as `A → D`. Falls back to the job's name if it has no
 * plan yet or has many source and target pairs.
 */
export function useWay(operator: OperatorView | null): string {
  const nodes = useRun((run) => run.summary?.nodes);
  const { transfers = [], argv = [] } = operator ?? {};
  const ways = new Set(
    transfers.map(({ source, target }) => `${nodes?.[source]?.name} → ${nodes?.[target]?.name}`),
  );
  const [way] = ways;
  return way !== undefined && ways.size <= 2 ? [...ways].join(', ') : (argv[2] ?? argv[0] ?? '');
}

function useTimeText(t: T, { startedAtUs, state, done }: OperatorView, total: number): string {
  const nowUs = useRun((run) => run.summary?.nowUs ?? 0);
  if (state === 'stopped') return t('slots.paused');
  if (state === 'asking') return t('slots.asks');
  const spentUs = nowUs - startedAtUs;
  if (done === 0 || done === total) return formatDuration(spentUs);
  const leftUs = (spentUs / done) * (total - done);
  return t('slots.timeLeft', { spent: formatDuration(spentUs), left: formatDuration(leftUs) });
}
