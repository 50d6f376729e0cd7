import {
  HardDrive,
  Hourglass,
  Pause,
  Power,
  RotateCw,
  SquareTerminal,
  Unplug,
  X,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { isStopped, type Actor } from '../../../../model/formats/lessons/castOf.ts';
import { hueStyle } from '../../shared/chart/hueStyle.ts';
import { useT } from '../../shared/language/useT.ts';
import { Crown, StoppedMark } from '../../picture/NodeGlyphs.tsx';
import styles from './SketchThumbnail.module.css';
import type { Sketch } from './sketchOf.ts';

const ICONS = {
  killed: X,
  poweredOff: Power,
  paused: Pause,
  restarted: RotateCw,
  cut: Unplug,
  delayed: Hourglass,
} as const;

/** Small lanes that show the situation about which a lesson asks, but never its outcome. */
export function SketchThumbnail({ sketch }: { readonly sketch: Sketch }) {
  const t = useT();
  const { rows, crowd, questions } = sketch;
  return (
    <span className={styles.sketch} aria-hidden>
      <span className={styles.nodes}>
        {rows.map((row, at) => (
          <span
            key={at}
            className={styles.row}
            style={hueStyle(row[0]?.shard ?? -1)}
            data-row={rowKindOf(sketch, row)}
          >
            {crowd === null && at < sketch.slotOwners && <i className={styles.slots} />}
            {row.map((actor, column) => (
              <SmallNode key={column} actor={actor} hasIcon={crowd === null} />
            ))}
          </span>
        ))}
      </span>
      <span className={styles.topic}>
        {sketch.tools.map((fate) => {
          const Icon = ICONS[fate];
          return <Icon key={fate} size="1.2em" />;
        })}
        {sketch.showsDisk && <HardDrive size="1.2em" />}
        {sketch.showsTerminal && <SquareTerminal size="1.2em" />}
        {questions !== null
          ? t('topics.questions', { many: questions })
          : crowd !== null && t('topics.nodes', { many: crowd })}
      </span>
    </span>
  );
}

function rowKindOf({ hasSites, crowd }: Sketch, [first]: Sketch['rows'][number]): string {
  if (crowd !== null) return 'dots';
  if (hasSites) return 'site';
  return (first?.shard ?? -1) < 0 ? 'sentinels' : 'lane';
}

function SmallNode({
  actor,
  hasIcon,
}: {
  readonly actor: Actor | null;
  readonly hasIcon: boolean;
}) {
  if (actor === null) return <span className={styles.node} data-look="absent" />;
  const { shard, isMaster, fate } = actor;
  const role = shard < 0 ? 'sentinel' : isMaster ? 'master' : 'replica';
  return (
    <span
      className={styles.node}
      style={hueStyle(shard)}
      data-look={isStopped(fate) ? 'stopped' : role}
      data-round={shard < 0 || undefined}
      data-cut={fate === 'cut' || undefined}
    >
      {hasIcon && iconOf(actor)}
    </span>
  );
}

function iconOf({ fate, isMaster, shard }: Actor): ReactNode {
  if (isStopped(fate)) return <StoppedMark />;
  if (fate === null) return isMaster && shard >= 0 && <Crown />;
  const Icon = ICONS[fate];
  return <Icon size="1em" strokeWidth={3} />;
}
