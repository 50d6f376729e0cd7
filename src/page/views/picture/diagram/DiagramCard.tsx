import type { CSSProperties, ReactNode } from 'react';
import { shardMark } from '../../../charts/shardMark.ts';
import styles from './Diagram.module.css';

interface DiagramCardProps {
  readonly name: string;
  readonly role: string;
  /** The text at the end of the header. */
  readonly status?: ReactNode;
  readonly look: 'master' | 'replica' | 'client' | 'down';
  /** The shard whose colour the card has, or -1. */
  readonly shard: number;
  readonly className?: string | undefined;
  readonly testId?: string;
  readonly children?: ReactNode;
}

export function hueOf(shard: number): CSSProperties {
  const hue = shard < 0 ? 'var(--ink-2)' : `var(--shard-${shardMark(shard).hue})`;
  return { '--hue': hue } as CSSProperties;
}

/** A node or a client in the drawings of the backlog and of a migration. */
export function DiagramCard(props: DiagramCardProps): ReactNode {
  const { name, role, status, look, shard, className = '', testId, children } = props;
  return (
    <div
      className={`${styles.card} ${className}`}
      style={hueOf(shard)}
      data-look={look}
      data-testid={testId}
    >
      <p className={styles.header}>
        <b>{name}</b> <span>{role}</span> <span className={styles.status}>{status}</span>
      </p>
      <div className={styles.body}>{children}</div>
    </div>
  );
}
