import { useMemo } from 'react';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { slotShares } from '../../../charts/large/slotShares.ts';
import { NodeMark, type ClusterStatus } from '../../../charts/large/ClusterStatus.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { groupDigits } from '../../../../model/base/groupDigits.ts';
import { useT } from '../../shared/language/useT.ts';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { LiveCanvas } from '../../shared/live/LiveCanvas.tsx';
import { WhoSuspectsWhom } from '../../shared/largeCluster/failureDetection/WhoSuspectsWhom.tsx';
import { useLargeCluster, useClusterStatus } from '../../shared/largeCluster/largeClusterNow.ts';
import { SlotLegend } from '../../shared/largeCluster/SlotLegend.tsx';
import styles from './LargeColumn.module.css';
import { drawShares, sharesBySite } from './drawShares.ts';
import { FactRow } from './FactRow.tsx';
import head from './InspectorHead.module.css';
import { useInspect } from './useInspect.ts';

/**
 * An overview of a large Cluster, shown below the node list or while no node is selected. It covers slot availability,
 * nodes that disagree about failures, and the most important settings.
 */
export function LargeColumn() {
  const t = useT();
  const cluster = useLargeCluster();
  const status = useClusterStatus();
  if (cluster === null || status === null || !cluster.isCluster)
    return <EmptyState>{t('inspector.empty')}</EmptyState>;
  const asked = status.marks.findIndex((mark) => RUNNING.includes(mark));
  return (
    <section className={styles.column} aria-label={t('inspector.whole')}>
      <header className={head.head}>
        <h2>{t('inspector.whole')}</h2>
      </header>
      {/* This element is focusable so that keyboard users can scroll it. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <div className={styles.body} tabIndex={0}>
        <Shares cluster={cluster} status={status} />
        <WhoSuspectsWhom />
        {asked >= 0 && <Settings node={asked} name={cluster.cards[asked]?.name ?? ''} />}
      </div>
    </section>
  );
}

const RUNNING: readonly number[] = [NodeMark.serves, NodeMark.refuses, NodeMark.copy];

function Shares({
  cluster,
  status,
}: {
  readonly cluster: LargeCluster;
  readonly status: ClusterStatus;
}) {
  const t = useT();
  const shares = slotShares(status.shards);
  const runs = useMemo(() => sharesBySite(cluster, status.shards), [cluster, status]);
  const stamp = useMemo(() => JSON.stringify(runs), [runs]);
  const figures = { slots: formatInteger(shares.served), all: formatInteger(SLOT_COUNT) };
  return (
    <>
      <h3 className={styles.title} title={t('inspector.sharesHint')}>
        {t('inspector.slots')} <small>{t('many.slotsServed', figures)}</small>
      </h3>
      <LiveCanvas
        className={styles.shares}
        stamp={() => stamp}
        draw={(surface) => drawShares(surface, cluster, runs)}
      />
      <SlotLegend cluster={cluster} shards={status.shards} />
    </>
  );
}

/** Shows the settings of one running node. Other nodes may have different values. */
function Settings({ node, name }: { readonly node: number; readonly name: string }) {
  const t = useT();
  const rows = useInspect(node, 'config').answer?.rows ?? [];
  const valueOf = (setting: string) => rows.find(([one]) => one === setting)?.[1];
  const timeoutMs = valueOf('cluster-node-timeout');
  if (timeoutMs === undefined) return null;
  return (
    <dl className={styles.settings} title={t('inspector.settingsOf', { name })}>
      <FactRow name="cluster-node-timeout">{groupDigits(Number(timeoutMs))} ms</FactRow>
      <FactRow name="cluster-require-full-coverage">
        {valueOf('cluster-require-full-coverage')}
      </FactRow>
    </dl>
  );
}
