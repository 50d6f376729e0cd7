import { formatInteger } from '../../../charts/formatQuantity.ts';
import { useT } from '../../../i18n/useT.ts';
import { shapeOf, useFactsOf } from '../../../store/nodeFacts.ts';
import { useRun } from '../../../store/run.ts';
import { selectNode, useSelection } from '../../../store/selection.ts';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import { markOf } from '../../shared/largeCluster/markOf.ts';
import { axisPositionOf, type Durability } from './depths.ts';
import styles from './Persistence.module.css';

interface NodeDepthProps {
  readonly depth: Durability;
  readonly nowUs: number;
  readonly spanS: number;
}

/**
 * Shows one node's durability. Three bars show which writes have reached memory, the page cache and
 * the disk. Below them, it shows which writes would survive each kind of failure.
 */
export function NodeDepth({ depth, nowUs, spanS }: NodeDepthProps) {
  const t = useT();
  const card = useRun((run) => run.summary?.nodes[depth.node]);
  const facts = useFactsOf(depth.node);
  const isSelected = useSelection((selection) => selection.node === depth.node);
  if (card === undefined) return null;
  const { hue, pattern } = markOf(card.shard);
  const place = (us: number): number => axisPositionOf(us, nowUs, spanS);
  const executed = place(depth.executedUs);
  const durable = place(depth.durableUs);
  const how = (plain: string, dump: string): string => (depth.hasAof ? plain : dump);
  return (
    <section
      className={styles.node}
      data-selected={isSelected || undefined}
      style={{ ['--hue' as string]: `var(--shard-${hue})` }}
    >
      <button type="button" className={styles.name} onClick={() => selectNode(depth.node)}>
        <ShardSwatch hue={hue} pattern={pattern} shape={shapeOf(facts)} />
        <strong>{card.name}</strong> {t(facts?.isMaster ? 'disk.master' : 'disk.copy')}
      </button>
      <Layer name={t('disk.process')} kind="process" end={executed} upTo={executed} />
      <Left
        name={t('disk.stop')}
        how={how(t('disk.stopHow'), t('disk.stopHowDump'))}
        count={depth.afterStop}
      />
      <Layer name={t('disk.cache')} kind="cache" end={place(depth.writtenUs)} upTo={executed} />
      <Left
        name={t('disk.kill')}
        how={how(t('disk.killHow'), t('disk.killHowDump'))}
        count={depth.afterKill}
      />
      <Layer
        name={t('disk.medium')}
        kind="medium"
        end={durable}
        upTo={executed}
        strokes={depth.syncsUs.map(place).filter((at) => at > 0 && at <= durable)}
      />
      <Left name={t('disk.powerCut')} how="" count={depth.afterPowerCut} />
    </section>
  );
}

interface LayerProps {
  readonly name: string;
  readonly kind: 'process' | 'cache' | 'medium';
  readonly end: number;
  /**
   * The position on the time axis, from 0 to 1, of the latest write that the Redis process has
   * executed.
   */
  readonly upTo: number;
  /** The positions of the fsync calls on the time axis. */
  readonly strokes?: readonly number[];
}

function Layer({ name, kind, end, upTo, strokes = [] }: LayerProps) {
  const percent = (part: number): string => `${(part * 100).toFixed(2)}%`;
  return (
    <>
      <span className={styles.layer}>{name}</span>
      <span className={styles.track} aria-hidden>
        <span className={styles.bar} data-kind={kind} style={{ width: percent(end) }} />
        <span
          className={styles.atRisk}
          style={{ left: percent(end), width: percent(Math.max(0, upTo - end)) }}
        />
        <span
          className={styles.missing}
          style={{ left: percent(upTo), width: percent(1 - upTo) }}
        />
        {strokes.map((at) => (
          <span key={at} className={styles.stroke} style={{ left: percent(at) }} />
        ))}
      </span>
    </>
  );
}

interface LeftProps {
  readonly name: string;
  readonly how: string;
  readonly count: number;
}

function Left({ name, how, count }: LeftProps) {
  return (
    <span className={styles.left} data-lost={count > 0 || undefined}>
      <strong>{name}</strong> <small>{how}</small>
      <b>{formatInteger(count)}</b>
    </span>
  );
}
