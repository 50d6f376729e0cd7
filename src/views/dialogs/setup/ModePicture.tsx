import { useT } from '../../../i18n/useT.ts';
import type { Mode } from '../../../protocol/deployment.ts';
import styles from './ModePicture.module.css';

/**
 * A small illustration of a deployment mode, in which a master has failed and is being replaced. It
 * uses the same symbols as the topology diagram.
 */
export function ModePicture({ mode }: { readonly mode: Mode }) {
  return (
    <svg className={styles.picture} viewBox="0 0 204 150" aria-hidden>
      {PICTURES[mode]}
    </svg>
  );
}

interface MarkProps {
  readonly at: readonly [x: number, y: number];
  readonly name: string;
  readonly radius: number;
  /** The shard's hue, 0..2. */
  readonly hue?: number;
}

function Dead({ at: [x, y], name, radius }: MarkProps) {
  const arm = radius * 0.62;
  return (
    <>
      <circle cx={x} cy={y} r={radius - 1.4} className={styles.hollow} />
      <path
        d={`M${x - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`}
        className={styles.cross}
      />
      <text x={x} y={y + 4} className={styles.halo}>
        {name}
      </text>
    </>
  );
}

function Replica({ at: [x, y], name, radius, hue = 0 }: MarkProps) {
  return (
    <g data-hue={hue}>
      <circle cx={x} cy={y} r={radius} className={styles.ring} />
      <text x={x} y={y + 4}>
        {name}
      </text>
    </g>
  );
}

/** Draws a master as a circle, with an arc around it that represents its slots. */
function Master({ at: [x, y], name, radius, hue = 0 }: MarkProps) {
  const rim = radius + 3;
  return (
    <g data-hue={hue}>
      <circle cx={x} cy={y} r={radius} className={styles.disc} />
      {hue === 2 && <circle cx={x} cy={y} r={radius - 4} className={styles.dots} />}
      <path
        d={`M${x} ${y - rim}A${rim} ${rim} 0 0 1 ${x + rim * 0.866} ${y + rim / 2}`}
        className={styles.slots}
      />
      <text x={x} y={y + 4} className={styles.inDisc}>
        {name}
      </text>
    </g>
  );
}

interface ArrowProps {
  readonly from: readonly [x: number, y: number];
  readonly to: readonly [x: number, y: number];
  readonly className: string | undefined;
}

function Arrow({ from: [x, y], to: [toX, toY], className }: ArrowProps) {
  const degrees = (Math.atan2(toY - y, toX - x) * 180) / Math.PI;
  return (
    <g className={className}>
      <path d={`M${x} ${y}L${toX} ${toY}`} />
      <path d="M-8 -5L0 0L-8 5" transform={`translate(${toX} ${toY}) rotate(${degrees})`} />
    </g>
  );
}

function You() {
  const t = useT();
  return (
    <>
      <g transform="translate(70 110)" className={styles.person}>
        <circle cx="12" cy="8" r="5" />
        <path d="M2 25a10 9 0 0 1 20 0z" />
      </g>
      <text x="100" y="136" className={styles.you}>
        {t('setup.you')}
      </text>
    </>
  );
}

const PICTURES = {
  replication: (
    <>
      <path d="M85 54L127 44M85 70L127 82" className={styles.copied} />
      <Dead at={[56, 62]} name="A" radius={24} />
      <Replica at={[148, 38]} name="A/1" radius={17} />
      <Replica at={[148, 88]} name="A/2" radius={17} />
      <Arrow from={[98, 117]} to={[136, 57]} className={styles.action} />
      <You />
    </>
  ),
  sentinel: (
    <>
      <path d="M85 98L127 89M85 112L127 123" className={styles.copied} />
      <path d="M43 37L50 75M88 36L69 77" className={styles.unanswered} />
      <Arrow from={[104, 33]} to={[134, 67]} className={styles.vote} />
      {[30, 84, 138].map((x) => (
        <rect key={x} x={x} y="12" width="20" height="20" rx="3" className={styles.square} />
      ))}
      <Dead at={[56, 104]} name="A" radius={24} />
      <Replica at={[148, 84]} name="A/1" radius={17} />
      <Replica at={[148, 129]} name="A/2" radius={17} />
    </>
  ),
  cluster: (
    <>
      <path d="M34 63V98M102 59V98M170 63V98" className={styles.copied} />
      <Arrow from={[53, 58]} to={[89, 101]} className={styles.vote} />
      <Arrow from={[151, 58]} to={[115, 101]} className={styles.vote} />
      <Master at={[34, 36]} name="A" radius={19} hue={0} />
      <Dead at={[102, 36]} name="B" radius={20} />
      <Master at={[170, 36]} name="C" radius={19} hue={2} />
      <Replica at={[34, 116]} name="A/1" radius={14} hue={0} />
      <Replica at={[102, 116]} name="B/1" radius={14} hue={1} />
      <Replica at={[170, 116]} name="C/1" radius={14} hue={2} />
    </>
  ),
} as const;
