import { useMemo, useRef, type MouseEvent } from 'react';
import { nearestNode } from '../../../charts/large/exceptions.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { layoutDetail, membersOf, type DetailNodes } from '../../../charts/large/detailLayout.ts';
import { useT } from '../../../i18n/useT.ts';
import { useLayout } from '../../../store/layout.ts';
import { useSelection } from '../../../store/selection.ts';
import { useSize } from '../../../ui/useSize.ts';
import { useClusterStatus } from '../../large/largeClusterNow.ts';
import { useStageCanvas } from '../useStageCanvas.ts';
import { pointOf } from '../useStagePointer.ts';
import { chooseNode } from './chooseNode.ts';
import styles from './LargeStage.module.css';
import { detailPainter } from './detailPainter.ts';
import { describeNodes, describeShard } from './detailWords.ts';
import { useRun } from '../../../store/run.ts';
import { currentFailover } from '../../../analysis/headline/currentFailover.ts';

/**
 * Shows the selected node's shard, or else the latest failover's shard, with full node symbols and
 * a description of its status.
 */
export function ShardDetail({ cluster }: { readonly cluster: LargeCluster }) {
  const t = useT();
  const status = useClusterStatus();
  const group = useSelection((selection) => selection.group);
  const isActualState = useLayout(({ seenBy }) => seenBy < 0);
  const failed = useRun(({ summary }) => currentFailover(summary?.failovers ?? [])?.master);
  const [selected = failed] = group;
  if (status === null || selected === undefined)
    return <p className={styles.hint}>{t('large.hint')}</p>;
  const members = membersOf(cluster, status, selected);
  const isOneShard = group.every((node) => members.includes(node));
  const { head, why, isRed } = isOneShard
    ? describeShard(t, cluster, status, selected)
    : describeNodes(t, cluster, group);
  const cutOff = members.filter((node) => status.cutOff[node] === 1);
  return (
    <section className={styles.detail} aria-label={t('large.detail')}>
      {isOneShard && (
        <DetailCanvas
          cluster={cluster}
          isRed={isRed && isActualState}
          cast={JSON.stringify({ members, selected, cutOff })}
        />
      )}
      {(isActualState || !isOneShard) && (
        <p className={styles.verdict}>
          <b data-tone={isRed ? 'failed' : undefined}>{head}</b> <span>{why}</span>
        </p>
      )}
    </section>
  );
}

interface DetailCanvasProps {
  readonly cluster: LargeCluster;
  /**
   * The nodes to show in the shard detail view, as a serialized `DetailNodes`. A string is used so
   * that the layout is recomputed only when these nodes change.
   */
  readonly cast: string;
  readonly isRed: boolean;
}

function DetailCanvas({ cluster, cast, isRed }: DetailCanvasProps) {
  const frame = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(frame);
  const layout = useMemo(
    () => layoutDetail(JSON.parse(cast) as DetailNodes, width, height),
    [cast, width, height],
  );
  useStageCanvas(
    canvas,
    layout,
    useMemo(() => detailPainter(cluster, layout, isRed), [cluster, layout, isRed]),
  );
  const onPointerUp = (event: MouseEvent<HTMLElement>): void => {
    const node = nearestNode(layout.places, pointOf(event), height / 2);
    if (node !== null) chooseNode(node);
  };
  return (
    <div ref={frame} className={styles.glass} onPointerUp={onPointerUp}>
      <canvas ref={canvas} aria-hidden style={{ width, height }} />
    </div>
  );
}
