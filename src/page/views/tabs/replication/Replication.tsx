import { useEffect, useRef, useState } from 'react';
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { ReplicationSource } from '../../../../model/protocol/replication/CatchUpView.ts';
import { giveInput } from '../../../store/actions.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { Segmented } from '../../../ui/Segmented.tsx';
import type { LagUnit } from '../../shared/chart/LagLines.tsx';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { ServerChoice, useShownServer } from '../../shared/controls/ServerChoice.tsx';
import { Slider } from '../../shared/controls/Slider.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { needsAttention } from './catchUpWords.ts';
import { lagRows } from './LagChart.tsx';
import { Lane } from './Lane.tsx';
import { OriginalBacklog } from './LargerBacklog.tsx';
import styles from './Replication.module.css';
import { SyncsSection } from './SyncsSection.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

const LargeReplicas = lazyComponent(() =>
  import('./LargeReplicas.tsx').then((part) => part.LargeReplicas),
);

const DIRECTIVE = 'repl-backlog-size';
const BACKLOG_BYTES = [16, 64, 256, 1_024, 4_096, 10_240, 65_536, 262_144].map(
  (kib) => kib * 1_024,
);

const UNITS: readonly LagUnit[] = ['ageUs', 'bytes'];
/** This many rows are visible together on a laptop. */
const VISIBLE_ROWS = 3;

/** The tab Lag. A large cluster has counts, and the row of one shard. */
export function Replication() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const selected = useShownServer() ?? 0;
  const isLarge = useIsLargeCluster();
  const replicasOf = isLarge ? selected : -1;
  useEffect(() => subscribeToSections(workspace, { replicasOf }), [workspace, replicasOf]);
  const view = useRun((run) => run.summary?.catchUp);
  if (view === undefined) return <EmptyState>{t('replication.waiting')}</EmptyState>;
  return (
    <section className={styles.tab} aria-label={t('replication.tab')}>
      {isLarge && (
        <BoardSection title={t('replication.question')}>
          <LargeReplicas />
        </BoardSection>
      )}
      <Shards sources={listRows(session, view.sources)} shardOf={replicasOf} />
      <OriginalBacklog />
      {view.syncs.length > 0 && <SyncsSection view={view} />}
    </section>
  );
}

interface ShardsProps {
  readonly sources: readonly ReplicationSource[];
  /** The node whose shard a large cluster shows, or -1. */
  readonly shardOf: number;
}

function Shards({ sources, shardOf }: ShardsProps) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const chart = useRef<HTMLElement>(null);
  const [unit, setUnit] = useState<LagUnit>('ageUs');
  const [tops, setTops] = useState<Readonly<Record<string, number>>>({});
  const keyOf = ({ node }: ReplicationSource): string => `${node}/${unit}`;
  const charted = sources.filter(({ replicas }) => replicas.length > 0);
  const top = Math.max(0, ...charted.map((source) => tops[keyOf(source)] ?? 0));
  const setTop = (key: string, value: number): void =>
    setTops((known) => (known[key] === value ? known : { ...known, [key]: value }));
  const canSet = offers(useAllows(), 'setting.set');
  const knownBytes = sources.find(({ stream }) => canSet && stream)?.stream?.backlogBytes;
  const title =
    shardOf < 0 ? t('replication.question') : t('replication.shardOf', { name: nameOf(shardOf) });
  return (
    <section className={styles.shards} aria-label={title}>
      <header className={styles.head}>
        <h2>{title}</h2>
        <p className={styles.answer}>{summarizeReplicas(sources, t)}</p>
        {shardOf >= 0 && <ServerChoice node={shardOf} />}
        {knownBytes !== undefined && <BacklogSlider bytes={knownBytes} />}
        <Segmented
          label={t('replication.lagUnit')}
          options={UNITS}
          value={unit}
          nameOf={(option) => t(`replication.unit_${option}`)}
          onChange={setUnit}
        />
        <SaveChart
          name="replication"
          title={t('replication.lag')}
          chart={chart}
          rows={() => lagRows(session)}
        />
      </header>
      <figure ref={chart} className={styles.lanes}>
        {sources.map((source) => (
          <Lane
            key={source.node}
            {...{ source, unit, top, knownBytes }}
            onScale={(value) => setTop(keyOf(source), value)}
          />
        ))}
      </figure>
    </section>
  );
}

/**
 * A row keeps the place of its shard, and a stopped master that has been replaced gives it up. If the
 * rows need scrolling, those with a problem come first.
 */
function listRows(
  session: RunSession,
  sources: readonly ReplicationSource[],
): readonly ReplicationSource[] {
  const nodes = session.state.summary?.nodes ?? [];
  const shardOf = ({ node }: ReplicationSource): number => nodes[node]?.originalShard ?? -1;
  const running = new Set(sources.filter(({ stream }) => stream).map(shardOf));
  const rows = sources.filter(
    (source) =>
      source.stream !== null || source.replicas.length > 0 || !running.has(shardOf(source)),
  );
  const rankOf = ({ replicas }: ReplicationSource): number =>
    rows.length > VISIBLE_ROWS && replicas.some(needsAttention) ? 0 : 1;
  return rows.toSorted((a, b) => rankOf(a) - rankOf(b) || shardOf(a) - shardOf(b));
}

function summarizeReplicas(sources: readonly ReplicationSource[], t: T): string {
  const all = sources.flatMap(({ replicas }) => replicas);
  const synced = all.filter(({ state }) => state === 'inSync').length;
  if (all.length === 0) return t('replication.noReplicas');
  return synced === all.length
    ? t('replication.allInSync')
    : t('replication.someInSync', { synced, total: all.length });
}

function BacklogSlider({ bytes }: { readonly bytes: number }) {
  const session = useSession();
  const t = useT();
  return (
    <Slider
      className={styles.slider}
      name={DIRECTIVE}
      help={t('replication.backlogHelp')}
      stops={BACKLOG_BYTES}
      value={bytes}
      format={formatBytes}
      apply={(size) =>
        giveInput(session, { type: 'setting.set', name: DIRECTIVE, value: String(size) })
      }
    />
  );
}
