import type { CSSProperties, ReactNode } from 'react';
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import type {
  ReplicaProgress,
  SourceStream,
} from '../../../../model/protocol/replication/CatchUpView.ts';
import {
  CARD_START,
  placePins,
  scaleBacklog,
  STREAM_END,
  type PlacedPin,
  type Span,
} from '../../../charts/replication/layoutBacklog.ts';
import { useT } from '../../shared/language/useT.ts';
import { pinOf } from './describeReplica.ts';
import styles from './Stream.module.css';

/** A pin with more replicas counts them. */
const NAMES_MAX = 2;

interface StreamProps {
  readonly stream: SourceStream;
  readonly replicas: readonly ReplicaProgress[];
  readonly nameOf: (node: number) => string;
  /** The share of the width that is left for the stream before the backlog. */
  readonly start?: number;
}

export function percent(share: number): string {
  return `${(share * 100).toFixed(2)}%`;
}

/** The style of the element around a stream with this `start`. */
export function placesOf(start: number): CSSProperties {
  return { '--card-start': percent(start), '--stream-end': percent(STREAM_END) } as CSSProperties;
}

function styleOf({ start, width }: Span): CSSProperties {
  return { left: percent(start), width: percent(width) };
}

/** The replication stream with the backlog's window, and below it a pin for each replica. */
export function Stream({ stream, replicas, nameOf, start = CARD_START }: StreamProps): ReactNode {
  const t = useT();
  const scale = scaleBacklog(stream, start);
  const { spanOf, windowOffset, hasSquares, free } = scale;
  const pins = replicas.flatMap((replica) => {
    const offset = pinOf(replica);
    return offset === null ? [] : { name: nameOf(replica.node), offset };
  });
  const placed = placePins(pins, scale);
  const neededFrom = Math.min(stream.offset, ...pins.map(({ offset }) => offset));
  const heldFrom = Math.max(neededFrom, windowOffset);
  const squares = stream.writes?.filter(({ isTyped }) => hasSquares || isTyped) ?? [];
  const rows = Math.max(0, ...placed.map(({ row }) => row)) + 1;
  return (
    <div className={styles.stream} style={{ '--rows': rows } as CSSProperties}>
      {windowOffset > 0 && scale.placeOf(0) < start && (
        <span className={styles.caption}>{t('backlog.dropped')}</span>
      )}
      <div className={styles.track}>
        {windowOffset > 0 && <i data-part="dropped" style={styleOf(spanOf(0, windowOffset))} />}
        {free && (
          <i data-part="free" style={styleOf(free)}>
            <span>
              {t('backlog.free', {
                bytes: formatBytes(stream.backlogBytes - (stream.heldBytes ?? 0)),
              })}
            </span>
          </i>
        )}
        {neededFrom < windowOffset && (
          <i data-part="gap" style={styleOf(spanOf(neededFrom, windowOffset))} />
        )}
        {stream.heldBytes !== null && (
          <i data-part="window" style={styleOf(spanOf(windowOffset, stream.offset))} />
        )}
        {!hasSquares && (
          <>
            <i data-part="band" style={styleOf(spanOf(windowOffset, heldFrom))} />
            <i data-part="band" data-needed style={styleOf(spanOf(heldFrom, stream.offset))} />
          </>
        )}
        {squares.map(({ offset, bytes, isTyped }) => (
          <i
            key={offset}
            data-part={isTyped ? 'typed' : 'write'}
            data-needed={offset + bytes > neededFrom || undefined}
            title={isTyped ? t('backlog.typed', { bytes: formatBytes(bytes) }) : undefined}
            style={styleOf(spanOf(offset, offset + bytes))}
          />
        ))}
        {stream.bytesPerSecond > 0 && <i data-part="inflow" />}
      </div>
      {placed.map((pin) => (
        <PinMark key={pin.names[0]} pin={pin} />
      ))}
    </div>
  );
}

function PinMark({ pin }: { readonly pin: PlacedPin }): ReactNode {
  const t = useT();
  const { names, place, isInWindow, row } = pin;
  const named = names.length > NAMES_MAX ? `${names[0]} +${names.length - 1}` : names.join(', ');
  const key = place === 0 ? 'backlog.pinEarlier' : 'backlog.pin';
  return (
    <div
      className={styles.pin}
      data-testid="backlog-pin"
      data-in-window={isInWindow}
      style={{ '--place': percent(place), '--row': row } as CSSProperties}
    >
      <span title={names.join(', ')}>{t(key, { names: named, count: names.length })}</span>
    </div>
  );
}
