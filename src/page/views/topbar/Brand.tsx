import styles from './TopBar.module.css';

/** The name and the mark: a ring of slots that three shards share. `public/icon.svg` has the same shapes. */
export function Brand() {
  return (
    <h1 className={styles.brand}>
      <svg viewBox="0 0 22 22" width={22} height={22} fill="none" strokeWidth={5} aria-hidden>
        <path stroke="var(--shard-0)" d="M11.84 3.04A8 8 0 0 1 18.31 14.25" />
        <path stroke="var(--shard-1)" d="M17.47 15.7A8 8 0 0 1 4.53 15.7" />
        <path stroke="var(--shard-2)" d="M3.69 14.25A8 8 0 0 1 10.16 3.04" />
      </svg>
      <span>Slotscope</span>
    </h1>
  );
}
