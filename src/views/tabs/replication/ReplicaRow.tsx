import { CircleX, Link2, Link2Off, LoaderCircle } from 'lucide-react';
import { formatBytes, formatInteger } from '../../../charts/formatQuantity.ts';
import { formatDuration } from '../../../charts/time/formatTime.ts';
import { useT } from '../../../i18n/useT.ts';
import { ENDED, NodeField, ProcessState, ReplLink } from '../../../protocol/Frame.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { frames } from '../../../store/link/link.ts';
import { shapeOf, useFactsOf } from '../../../store/nodeFacts.ts';
import { useRun } from '../../../store/run.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { selectNode, useSelection } from '../../../store/selection.ts';
import { LiveCanvas } from '../../../ui/LiveCanvas.tsx';
import { LiveText } from '../../../ui/LiveText.tsx';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import { markOf } from '../../shared/largeCluster/markOf.ts';
import { drawLag } from './drawLag.ts';
import { lagSeries } from '../../shared/runData/lagSamples.ts';
import styles from './Replication.module.css';

interface ReplicaRowProps {
  readonly node: number;
  /**
   * Whether the panel is narrow. If so, the replica's lag chart gets its own row, and the columns
   * for its master and its offset are omitted.
   */
  readonly isNarrow: boolean;
}

/** Shows one replica's current replication metrics, and its lag over the last minute. */
export function ReplicaRow({ node, isNarrow }: ReplicaRowProps) {
  const card = useRun((run) => run.summary?.nodes[node]);
  const facts = useFactsOf(node);
  const master = useRun((run) => run.summary?.nodes[facts?.master ?? -1]?.name);
  const isSelected = useSelection((selection) => selection.node === node);
  const { hue, pattern } = markOf(card?.shard ?? -1);
  if (card === undefined || facts === null) return null;
  const isDead = facts.state !== ProcessState.up;
  const read = (field: number): number => frames.latest?.nodes[node * NodeField.size + field] ?? 0;
  // Show a dash for an exited process, which has no offset. A lag of 0 would look healthy.
  const formatField = (field: number, format: (value: number) => string): string =>
    ENDED.includes(facts.state) ? '–' : format(read(field));
  const chart = <LagChart node={node} hue={hue} isDead={isDead} />;
  return (
    <>
      <tr data-selected={isSelected || undefined}>
        <th scope="row">
          <button type="button" className={styles.name} onClick={() => selectNode(node)}>
            <ShardSwatch hue={hue} pattern={pattern} shape={shapeOf(facts)} />
            {card.name}
          </button>
        </th>
        <td className={styles.number}>
          <LiveText subscribe={onTick} read={() => formatField(NodeField.lagBytes, formatBytes)} />
        </td>
        <td className={styles.number}>
          <LiveText subscribe={onTick} read={() => formatField(NodeField.lagUs, formatDuration)} />
        </td>
        <td>
          <LinkState link={facts.replLink} isDead={isDead} />
        </td>
        {!isNarrow && (
          <>
            <td>{master ?? '–'}</td>
            <td className={styles.number}>
              <LiveText
                subscribe={onTick}
                read={() => formatField(NodeField.replOffset, formatInteger)}
              />
            </td>
            <td className={styles.chart}>{chart}</td>
          </>
        )}
      </tr>
      {isNarrow && (
        <tr>
          <td className={styles.chart} colSpan={4}>
            {chart}
          </td>
        </tr>
      )}
    </>
  );
}

interface LagChartProps {
  readonly node: number;
  readonly hue: number;
  readonly isDead: boolean;
}

function LagChart({ node, hue, isDead }: LagChartProps) {
  const t = useT();
  return (
    <LiveCanvas
      hasText
      className={styles.canvas}
      subscribe={onFrame}
      stamp={() => `${Math.floor(runClock().nowUs / 100_000)}/${frames.serial > 0}/${isDead}`}
      draw={(surface) => {
        const series = lagSeries(node);
        if (series === undefined) return;
        const ago = (seconds: number): string => t('replication.secondsAgo', { seconds });
        const { nowUs } = runClock();
        drawLag(surface, { series, hue, nowUs, isDead, ago, now: t('replication.now') });
      }}
    />
  );
}

function LinkState({ link, isDead }: { readonly link: number; readonly isDead: boolean }) {
  const t = useT();
  const look = isDead ? DEAD : ((LINKS as Readonly<Record<number, LinkLook>>)[link] ?? NONE);
  const Icon = look.icon;
  return (
    <span className={styles.link} data-bad={look.isBad || undefined}>
      <Icon size={14} aria-hidden />
      {t(look.word)}
    </span>
  );
}

const DEAD = { icon: CircleX, word: 'replication.dead', isBad: true } as const;
const NONE = { icon: Link2Off, word: 'replication.linkNone', isBad: true } as const;
const LINKS = {
  [ReplLink.none]: NONE,
  [ReplLink.connecting]: {
    icon: LoaderCircle,
    word: 'replication.linkConnecting',
    isBad: true,
  },
  [ReplLink.handshake]: { icon: LoaderCircle, word: 'replication.linkHandshake', isBad: false },
  [ReplLink.sync]: { icon: LoaderCircle, word: 'replication.linkSync', isBad: false },
  [ReplLink.connected]: { icon: Link2, word: 'replication.linkConnected', isBad: false },
} as const satisfies Readonly<Record<number, LinkLook>>;

interface LinkLook {
  readonly icon: typeof Link2;
  readonly word:
    | 'replication.dead'
    | 'replication.linkNone'
    | 'replication.linkConnecting'
    | 'replication.linkHandshake'
    | 'replication.linkSync'
    | 'replication.linkConnected';
  readonly isBad: boolean;
}

function onTick(draw: (timeMs: number) => void): () => void {
  return onFrame((_frame, timeMs) => draw(timeMs));
}
