/** The nodes, messages and marks of a thumbnail. */
import {
  Check,
  HardDrive,
  Hourglass,
  Minus,
  RotateCw,
  ScrollText,
  Star,
  Timer,
  X,
  type LucideIcon,
} from 'lucide-react';
import { Crown, StoppedMark } from '../../picture/NodeGlyphs.tsx';
import { hueStyle } from '../../shared/chart/hueStyle.ts';
import { useT } from '../../shared/language/useT.ts';
import { boundsOf, layoutLink, SENTINEL_RADIUS } from './layoutLink.ts';
import { CLIENT, KEY_BARS, shardOfName } from './shapes.ts';
import type { ShapeOf, ThumbnailIcon, ThumbnailShape } from './shapes.ts';
import styles from './Thumbnail.module.css';

const ICONS: Readonly<Record<Exclude<ThumbnailIcon, 'suspects'>, LucideIcon>> = {
  vote: Check,
  leader: Star,
  rejects: Minus,
  no: X,
  restarted: RotateCw,
  timer: Timer,
  waits: Hourglass,
  disk: HardDrive,
  log: ScrollText,
};
/** These icons are drawn on a disc. */
const BADGES: ReadonlySet<ThumbnailIcon> = new Set([
  'vote',
  'leader',
  'rejects',
  'no',
  'restarted',
]);
/** The distance between the centres of two items in a pile. */
const PILE_STEP = 13;

export function Node(node: ShapeOf<'node'>) {
  const { name, look, keys } = node;
  const { x, y, width, height } = boundsOf(node);
  const isSmall = keys === undefined;
  const line = isSmall ? height / 2 : 16;
  const size = isSmall ? 16 : 20;
  const glyph = { x: width - size - 8, y: line - size / 2, width: size, height: size };
  return (
    <g
      className={styles.node}
      style={hueStyle(shardOfName(name))}
      data-look={look}
      data-small={isSmall || undefined}
      transform={`translate(${x - width / 2} ${y - height / 2})`}
    >
      <rect {...{ width, height }} rx={isSmall ? 9 : 13} />
      <text x={10} y={line}>
        {name}
      </text>
      {look === 'master' && <Crown {...glyph} />}
      {look === 'stopped' && <StoppedMark {...glyph} />}
      {!isSmall && <Keys keys={keys} />}
    </g>
  );
}

function Keys({ keys }: { readonly keys: number | 'big' }) {
  const widths = keys === 'big' ? [5, 5, 58] : Array.from({ length: KEY_BARS }, () => 5);
  return (
    <g className={styles.keys}>
      {widths.map((width, at) => (
        <rect
          key={at}
          {...{ x: 10 + 8 * at, y: 28, width, height: 11, rx: 1.5 }}
          data-absent={(keys !== 'big' && at >= keys) || undefined}
        />
      ))}
    </g>
  );
}

export function Sentinel({ name, at: [x, y], isStopped }: ShapeOf<'sentinelNode'>) {
  return (
    <g
      className={styles.sentinel}
      data-look={isStopped ? 'stopped' : undefined}
      transform={`translate(${x} ${y})`}
    >
      <circle r={SENTINEL_RADIUS} />
      <text>{name}</text>
      {isStopped && <StoppedMark x={8} y={-22} width={16} height={16} />}
    </g>
  );
}

interface LinkProps {
  readonly link: ShapeOf<'link'>;
  readonly shapes: readonly ThumbnailShape[];
}

export function Link({ link, shapes }: LinkProps) {
  const { from, look } = link;
  const [start, end] = layoutLink(link, shapes);
  const degrees = (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
  const style = hueStyle(look === 'stream' && typeof from === 'string' ? shardOfName(from) : 0);
  return (
    <g className={styles.link} data-look={look} style={style}>
      <path d={`M${start.x} ${start.y}L${end.x} ${end.y}`} />
      {(look === 'stream' || look === 'message' || look === 'vote') && (
        <path
          d="M-7-5.5L0 0L-7 5.5"
          transform={`translate(${end.x} ${end.y}) rotate(${degrees})`}
        />
      )}
    </g>
  );
}

export function Pile({ look, at: [x, y], count, perRow }: ShapeOf<'pile'>) {
  return (
    <g className={styles.pile} data-look={look}>
      {Array.from({ length: count }, (_, at) => (
        <g
          key={at}
          transform={`translate(${x + (at % perRow) * PILE_STEP} ${y - Math.floor(at / perRow) * PILE_STEP})`}
        >
          <rect x={-4.5} y={-4.5} width={9} height={9} rx={look === 'requests' ? 4.5 : 2.5} />
          {look === 'lost' && <path d="M-2.2-2.2l4.4 4.4m0-4.4l-4.4 4.4" />}
        </g>
      ))}
    </g>
  );
}

export function Tag(tag: ShapeOf<'tag'>) {
  const t = useT();
  const { x, y, width, height } = boundsOf(tag);
  return (
    <g className={styles.tag} data-look={tag.look} transform={`translate(${x} ${y})`}>
      {tag.look !== 'label' && (
        <rect x={-width / 2} y={-height / 2} {...{ width, height }} rx={height / 2} />
      )}
      <text>{tag.name === CLIENT ? t('questions.client') : tag.name}</text>
    </g>
  );
}

export function Icon({ look, at: [x, y], size }: ShapeOf<'icon'>) {
  const transform = `translate(${x} ${y}) scale(${size / 22})`;
  if (look === 'suspects')
    return (
      <g className={styles.suspects} transform={transform}>
        <path d="M0-9L10 8H-10Z" />
        <path d="M0-3v5m0 3.5v.1" />
      </g>
    );
  const Glyph = ICONS[look];
  const isBadge = BADGES.has(look);
  const side = isBadge ? 14 : 22;
  return (
    <g className={styles.icon} data-look={look} transform={transform}>
      {isBadge && <circle r={11} />}
      <Glyph x={-side / 2} y={-side / 2} size={side} strokeWidth={isBadge ? 3.5 : 1.75} />
    </g>
  );
}
