import styles from './MarkSample.module.css';

export type MarkName =
  | 'master'
  | 'replica'
  | 'belief'
  | 'timeout'
  | 'messages'
  | 'ballots'
  | 'down'
  | 'election'
  | 'wall'
  | 'sentinel'
  | 'quorum';

/** A small decorative sample of a symbol of the ring drawing, for the legend. */
export function MarkSample({ mark }: { readonly mark: MarkName }) {
  return (
    <svg className={styles.sample} viewBox="0 0 52 36" width={52} height={36} aria-hidden>
      {SAMPLES[mark]}
    </svg>
  );
}

/**
 * Returns the SVG path of an arc around the centre of the sample, (26, 18). Angles are in degrees,
 * clockwise from the top.
 */
function arc(radius: number, from: number, to: number): string {
  const at = (degrees: number) => {
    const angle = ((degrees - 90) * Math.PI) / 180;
    return `${26 + radius * Math.cos(angle)} ${18 + radius * Math.sin(angle)}`;
  };
  return `M ${at(from)} A ${radius} ${radius} 0 ${to - from > 180 ? 1 : 0} 1 ${at(to)}`;
}

const SAMPLES = {
  master: (
    <>
      <circle cx="26" cy="18" r="10" className={styles.disc} />
      <path d={arc(14, 0, 120)} className={styles.hue} />
    </>
  ),
  replica: (
    <>
      <circle cx="8" cy="18" r="6" className={styles.disc} />
      <path d="M 15 18 H 34" className={styles.tie} />
      <path d="M 15 18 H 22" className={styles.lag} />
      <circle cx="42" cy="18" r="7" className={styles.hue} />
    </>
  ),
  belief: (
    <>
      <circle cx="26" cy="18" r="8" className={styles.disc} />
      <path
        d={[0, 60, 240, 300].map((at) => arc(12, at - 14, at + 14)).join(' ')}
        className={styles.fine}
      />
      <path d={arc(13, 106, 134)} className={styles.pfail} />
      <path d={arc(14, 166, 194)} className={styles.fail} />
    </>
  ),
  timeout: (
    <>
      <circle cx="26" cy="18" r="8" className={styles.disc} />
      <path d={arc(15, 0, 230)} className={styles.countdown} />
    </>
  ),
  messages: (
    <>
      <circle cx="4" cy="18" r="2.5" className={styles.ping} />
      <path d="M 17 12 L 23 18 L 17 24 L 11 18 Z" className={styles.message} />
      <circle cx="33" cy="18" r="3" className={styles.stream} />
      <circle cx="46" cy="18" r="3" className={styles.request} />
    </>
  ),
  ballots: (
    <>
      <path d="M 6 9 H 20 M 46 27 H 32" className={styles.flight} />
      <path d="M 33 9 L 20 3.5 V 14.5 Z" className={styles.asking} />
      <path d="M 19 27 L 32 21.5 V 32.5 Z" className={styles.ballot} />
    </>
  ),
  down: (
    <>
      <circle cx="9" cy="18" r="7" className={styles.hollow} />
      <path d="M 5 14 L 13 22 M 13 14 L 5 22" className={styles.cross} />
      <circle cx="26" cy="18" r="7" className={styles.hue} />
      <path d="M 24 14 V 22 M 28 14 V 22" className={styles.bars} />
      <circle cx="43" cy="18" r="7" className={styles.broken} />
    </>
  ),
  election: (
    <>
      <circle cx="26" cy="18" r="10" className={styles.hollow} />
      <path d="M 26 18 L 32 11" className={styles.vote} />
      <path d={arc(14, 4, 116)} className={styles.voted} />
      <path d={`${arc(14, 124, 236)} ${arc(14, 244, 356)}`} className={styles.unvoted} />
      <path d="M 17 23 L 11 27" className={styles.bars} />
    </>
  ),
  sentinel: (
    <>
      <rect x="17" y="9" width="18" height="18" rx="2" className={styles.hollow} />
      <path d={arc(15, -24, 24)} className={styles.pfail} />
      <path
        d={[90, 180, 270].map((at) => arc(15, at - 16, at + 16)).join(' ')}
        className={styles.fine}
      />
    </>
  ),
  quorum: (
    <>
      <circle cx="26" cy="18" r="9" className={styles.hollow} />
      <path d="M 22 14 L 30 22 M 30 14 L 22 22" className={styles.cross} />
      <path d={`${arc(14, 4, 116)} ${arc(14, 124, 236)}`} className={styles.agreed} />
      <path d={arc(14, 244, 356)} className={styles.absent} />
      <path d="M 17 23 L 11 27" className={styles.bars} />
    </>
  ),
  wall: (
    <>
      <path d="M 26 3 V 33" className={styles.wall} />
      <circle cx="26" cy="18" r="6" className={styles.handle} />
      <path d="M 24 16 L 28 20 M 28 16 L 24 20" className={styles.bars} />
    </>
  ),
} as const;
