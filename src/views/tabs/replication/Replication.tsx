import { useRef } from 'react';
import { formatInteger } from '../../../charts/formatQuantity.ts';
import { chartSpanUs } from '../../../charts/series/layoutSeries.ts';
import { useT } from '../../../i18n/useT.ts';
import { NodeField, ProcessState } from '../../../protocol/Frame.ts';
import type { ShardSummary } from '../../../protocol/Summary.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { frames } from '../../../store/link/link.ts';
import { useNodeFacts } from '../../../store/nodeFacts.ts';
import type { NodeFacts } from '../../../store/nodeFacts.ts';
import { isClusterRun, useRun, runStore } from '../../../store/run.ts';
import { ServerChoice, useShownServer } from '../../shared/controls/ServerChoice.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { LiveText } from '../../../ui/LiveText.tsx';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import { useMedia } from '../../../ui/useMedia.ts';
import { markOf } from '../../shared/largeCluster/markOf.ts';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { ReplicaRow } from './ReplicaRow.tsx';
import styles from './Replication.module.css';
import { StreamSection } from './StreamSection.tsx';
import type { Rows } from '../../../base/csv.ts';
import { seriesRows } from '../../../charts/series/seriesRows.ts';
import { lagSeries } from '../../shared/runData/lagSamples.ts';
import { LagField } from '../../../protocol/LagSnapshot.ts';
import { isRemoved } from '../../../protocol/deployment.ts';

const LargeReplicas = lazyComponent(() =>
  import('./LargeReplicas.tsx').then((part) => part.LargeReplicas),
);

/**
 * Shows the replication lag of every replica, followed by the details of one master's replication
 * stream. In a large cluster, it shows these only for the selected shard, with counts for the other
 * shards.
 */
export function Replication() {
  const t = useT();
  const facts = useNodeFacts();
  const cards = useRun((run) => run.summary?.nodes);
  const shards = (useRun((run) => run.summary?.shards) ?? [])
    .map((shard) => ({ ...shard, nodes: shard.nodes.filter((node) => !isRemoved(cards?.[node])) }))
    .filter(({ nodes }) => nodes.length > 0);
  const selected = useShownServer() ?? -1;
  const isCluster = useRun(isClusterRun);
  const isLarge = useIsLargeCluster();
  const hasReplicas = facts.some(({ isMaster, isSentinel }) => !isMaster && !isSentinel);
  if (facts.length === 0) return <EmptyState>{t('replication.waiting')}</EmptyState>;
  if (!hasReplicas) return <EmptyState>{t('replication.empty')}</EmptyState>;
  const shown = isLarge ? shards.filter(({ nodes }) => nodes.includes(selected)) : shards;
  return (
    <section className={styles.replication} aria-label={t('replication.title')}>
      {isLarge && <LargeReplicas />}
      {isLarge && <ServerChoice node={selected} />}
      <ShardTable groups={shown.map((shard) => groupReplicas(shard, facts, isCluster))} />
      {!isLarge && <StreamSection />}
      {isLarge && shown[0] !== undefined && <StreamSection shard={shown[0]} />}
    </section>
  );
}

function ShardTable({ groups }: { readonly groups: readonly ReplicaGroup[] }) {
  const t = useT();
  const span = useRun((run) => `${chartSpanUs(run.transport.nowUs) / 1_000_000} s`);
  const isNarrow = useMedia('(max-width: 900px)');
  const chart = useRef<HTMLTableElement>(null);
  return (
    <>
      <div className={styles.save}>
        <SaveChart name="replication" title={t('replication.title')} chart={chart} rows={lagRows} />
      </div>
      <table ref={chart} className={styles.table}>
        {isNarrow && (
          <caption className={styles.caption}>{t('replication.columnChart', { span })}</caption>
        )}
        <thead>
          <tr>
            <th scope="col">{t('replication.columnReplica')}</th>
            <th scope="col" className={styles.number} title={t('replication.hintBytes')}>
              {t('replication.columnBytes')}
            </th>
            <th scope="col" className={styles.number} title={t('replication.hintTime')}>
              {t('replication.columnTime')}
            </th>
            <th scope="col">{t('replication.columnLink')}</th>
            {!isNarrow && (
              <>
                <th scope="col">{t('replication.columnFollows')}</th>
                <th scope="col" className={styles.number}>
                  {t('replication.columnOffset')}
                </th>
                <th scope="col" className={styles.chartHead}>
                  {t('replication.columnChart', { span })}
                </th>
              </>
            )}
          </tr>
        </thead>
        {groups.map((group) => (
          <ShardRows key={group.shard.index} group={group} isNarrow={isNarrow} />
        ))}
      </table>
    </>
  );
}

interface ReplicaGroup {
  readonly shard: ShardSummary;
  readonly masters: readonly number[];
  readonly replicas: readonly number[];
}

interface ShardRowsProps {
  readonly group: ReplicaGroup;
  readonly isNarrow: boolean;
}

function ShardRows({ group, isNarrow }: ShardRowsProps) {
  const t = useT();
  const { shard, masters, replicas } = group;
  const names = useRun((run) => run.summary?.nodes);
  const { hue, pattern } = markOf(shard.index);
  const offsetOf = (node: number): string => {
    const offset = frames.latest?.nodes[node * NodeField.size + NodeField.replOffset] ?? 0;
    const master = names?.[node]?.name ?? '–';
    return t('replication.masterOffset', { master, offset: formatInteger(offset) });
  };
  return (
    <tbody>
      <tr className={styles.shard}>
        <th scope="rowgroup" colSpan={isNarrow ? 4 : 7}>
          <ShardSwatch hue={hue} pattern={pattern} />
          <strong>{t('replication.shard', { letter: shard.letter })}</strong>
          <span className={styles.master}>
            {masters.length === 0 ? (
              t('replication.noMaster')
            ) : (
              <LiveText subscribe={onTick} read={() => masters.map(offsetOf).join(', ')} />
            )}
          </span>
        </th>
      </tr>
      {replicas.map((node) => (
        <ReplicaRow key={node} node={node} isNarrow={isNarrow} />
      ))}
      {replicas.length === 0 && (
        <tr>
          <td className={styles.none} colSpan={isNarrow ? 4 : 7}>
            {t('replication.noReplica')}
          </td>
        </tr>
      )}
    </tbody>
  );
}

/**
 * Groups a shard's nodes by the role that each node reports. A master that is down is not listed as
 * a master.
 */
function groupReplicas(
  shard: ShardSummary,
  facts: readonly NodeFacts[],
  isCluster: boolean,
): ReplicaGroup {
  const masters = shard.nodes.filter((node) => {
    const one = facts[node];
    const isMaster = one !== undefined && one.isMaster && one.state === ProcessState.up;
    return isMaster && (one.slots > 0 || !isCluster);
  });
  const replicas = shard.nodes.filter((node) => facts[node]?.isMaster === false);
  return { shard, masters, replicas };
}

function onTick(draw: (timeMs: number) => void): () => void {
  return onFrame((_frame, timeMs) => draw(timeMs));
}

/** Returns each replica's lag samples in the lag chart's time range, as rows for CSV export. */
function lagRows(): Rows {
  const { summary, transport } = runStore.getState();
  const rows = (summary?.nodes ?? []).flatMap(({ index, name }) => {
    const series = lagSeries(index);
    if (series === undefined) return [];
    const samples = seriesRows(series, [LagField.bytes, LagField.ageUs], transport.nowUs);
    return samples.map((sample) => [name, ...sample]);
  });
  return [['replica', 'time_s', 'behind_bytes', 'behind_us'], ...rows];
}
