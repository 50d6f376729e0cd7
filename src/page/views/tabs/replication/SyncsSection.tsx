import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import type {
  CatchUpView,
  SyncRecord,
} from '../../../../model/protocol/replication/CatchUpView.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { Button } from '../../../ui/Button.tsx';
import { FullSyncBar } from './FullSyncBar.tsx';
import { LargerBacklog } from './LargerBacklog.tsx';
import styles from './Replication.module.css';
import { shortId, verdictWords } from './verdictWords.ts';

const COLUMNS = ['Time', 'Replica', 'Kind', 'Why'] as const;

/** Lists the latest syncs, with the reason for each. */
export function SyncsSection({ view: { syncs, sources } }: { readonly view: CatchUpView }) {
  const t = useT();
  const replIdOf = (master: number): string =>
    sources.find(({ node }) => node === master)?.stream?.replId ?? '';
  return (
    <BoardSection title={t('replication.syncs')}>
      <table className={styles.syncs}>
        <thead>
          <tr>
            {COLUMNS.map((column) => (
              <th key={column} scope="col" colSpan={column === 'Why' ? 2 : 1}>
                {t(`replication.column${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {syncs.map((record, at) => (
            <SyncRow
              key={`${record.node}/${record.atUs}`}
              record={record}
              replId={replIdOf(record.master)}
              isLatest={at === 0}
            />
          ))}
        </tbody>
      </table>
    </BoardSection>
  );
}

interface SyncRowProps {
  readonly record: SyncRecord;
  /** The master's present replication ID. */
  readonly replId: string;
  readonly isLatest: boolean;
}

/** The latest sync starts open while it runs, and if a larger backlog would have avoided it. */
function SyncRow({ record, replId, isLatest }: SyncRowProps) {
  const t = useT();
  const nameOf = useNameOf();
  const { atUs, node, result, details } = record;
  const [choice, setChoice] = useState<boolean | null>(null);
  const isOpen =
    choice ?? (isLatest && (result === 'beforeBacklog' || details?.sync?.onlineAtUs === -1));
  const name = nameOf(node);
  const master = nameOf(record.master);
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  return (
    <>
      <tr>
        <td>{formatClock(atUs, 100_000)}</td>
        <td>{name}</td>
        <td>{t(result === 'partial' ? 'replication.partial' : 'replication.full')}</td>
        <td>{t(`replication.why_${result}`, { master })}</td>
        <td>
          {details && (
            <Button
              look="quiet"
              aria-label={t('replication.details', { name })}
              aria-expanded={isOpen}
              onClick={() => setChoice(!isOpen)}
            >
              <Chevron size={14} aria-hidden />
            </Button>
          )}
        </td>
      </tr>
      {details && isOpen && (
        <tr>
          <td colSpan={COLUMNS.length + 1} className={styles.details}>
            <p className={styles.note}>
              {verdictWords(details.verdict, name, master, t)}{' '}
              {t('replication.replId', { name: master, id: shortId(replId) })}
            </p>
            <LargerBacklog node={node} verdict={details.verdict} name={name} />
            {details.sync && (
              <FullSyncBar sync={details.sync} details={details} name={name} master={master} />
            )}
          </td>
        </tr>
      )}
    </>
  );
}
