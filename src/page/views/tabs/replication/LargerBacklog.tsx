import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import { useT } from '../../shared/language/useT.ts';
import type { SyncVerdict } from '../../../../model/protocol/replication/StreamView.ts';
import { canRepeat } from '../../../store/behaviourOf.ts';
import {
  compareWith,
  isSameSetup,
  reopen,
  useComparison,
} from '../../../store/compare/comparisonRunner.ts';
import { Button } from '../../../ui/Button.tsx';
import { backlogSizeForPartialResync } from '../../../charts/replication/backlogSizeForPartialResync.ts';
import { useRun, useWorkspace } from '../../../store/session/context.ts';
import styles from './Replication.module.css';

const DIRECTIVE = 'repl-backlog-size';

interface LargerBacklogProps {
  readonly node: number;
  readonly verdict: SyncVerdict;
  readonly name: string;
}

/** Offers to rerun the simulation with a backlog large enough for a partial resync. */
export function LargerBacklog({ node, verdict, name }: LargerBacklogProps) {
  const workspace = useWorkspace();
  const t = useT();
  const canCompare = useRun(canRepeat);
  const comparison = useComparison();
  const bytes = backlogSizeForPartialResync(verdict);
  if (bytes === null || !canCompare) return null;
  const size = formatBytes(bytes);
  const value = String(bytes);
  const tried = comparison?.tried.find(({ setup }) => setup.config[DIRECTIVE] === value);
  if (comparison === null || tried === undefined) {
    return (
      <p className={styles.note}>
        {t('replication.wouldReach', { size })}{' '}
        <Button onClick={() => compareWith(workspace, { config: { [DIRECTIVE]: value } })}>
          {t('replication.trySize', { size })}
        </Button>
      </p>
    );
  }
  const { outcome, setup } = tried;
  if (outcome === null) return <p className={styles.note}>{t('replication.trying', { size })}</p>;
  if (outcome === 'failed') return <p className={styles.note}>{t('replication.notTried')}</p>;
  const then = outcome.verdicts[node];
  const hasGoneOn = then?.fullReason === null;
  const missed = formatBytes(then === undefined ? 0 : then.newestByte + 1 - then.askedByte);
  return (
    <p className={styles.note}>
      {t(hasGoneOn ? 'replication.triedGoesOn' : 'replication.triedFull', { size, name, missed })}{' '}
      <Button onClick={() => void reopen(workspace, comparison, setup)}>
        {t('replication.openTried')}
      </Button>
    </p>
  );
}

/** A button that returns from a run with a different backlog size to the original run. */
export function OriginalBacklog() {
  const workspace = useWorkspace();
  const t = useT();
  const open = useRun((run) => run.setup);
  const comparison = useComparison();
  const first = comparison?.tried[0]?.setup;
  if (!comparison || !first || open === null || isSameSetup(first, open)) return null;
  if (first.config[DIRECTIVE] === open.config[DIRECTIVE]) return null;
  const size = formatBytes(Number(open.config[DIRECTIVE]));
  return (
    <p className={styles.note}>
      {t('replication.isTried', { size })}{' '}
      <Button onClick={() => void reopen(workspace, comparison, first)}>
        {t('replication.openOriginal')}
      </Button>
    </p>
  );
}
