import { useState, type KeyboardEvent, type MouseEvent } from 'react';
import { bottomOf, centreOf, clamp, rightOf, type Box } from '../../../../charts/cards/Box.ts';
import {
  bufferBox,
  outlinePath,
  pileBoxes,
  pileExtent,
  squareAt,
  squareOf,
  type PileScale,
} from '../../../../charts/cards/pileGeometry.ts';
import { hueOfShard } from '../../../shared/chart/hueOf.ts';
import { canFollowWrites, followWrite } from '../../../../store/followWrite.ts';
import { Parts } from '../Parts.tsx';
import { shortenToFit } from '../fitCard.ts';
import { longestOf, sayCount } from '../Phrase.ts';
import { styleOf } from '../styleOf.ts';
import { useFit } from '../useFit.ts';
import type { PileModel } from './MarkModels.ts';
import styles from './Marks.module.css';
import type { PlacedPile } from './placePiles.ts';
import { Squares } from './Squares.tsx';
import { perRun } from '../../../../store/session/scoped.ts';
import { useSession } from '../../../../store/session/context.ts';

const LABEL = { height: 1.6, padding: 0.9, distance: 0.6, widthMin: 5 };
const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  Home: -Infinity,
  End: Infinity,
};

interface PilesProps {
  readonly piles: readonly PlacedPile[];
  readonly names: readonly string[];
  readonly isInteractive: boolean;
}

/** The piles with their captions. */
export function Piles({ piles, names, isInteractive }: PilesProps) {
  const session = useSession();
  const { t } = useFit();
  return piles.map(({ pile, scale, squares, caption }) => {
    const { node, kind, contents } = pile;
    const sent = contents.sent > 0 ? [sayCount('cards.pileSent', 'plain', contents.sent)] : [];
    const text = [...pile.caption, ...sent].map((one) => longestOf(t, one)).join(' · ');
    const drawn = squares && { pile, scale, room: squares };
    return (
      <div
        key={`${kind} ${node}`}
        data-pile={`${kind} ${names[node]}`}
        data-count={contents.count}
        style={hueOfShard(session, pile.shard)}
      >
        {drawn && <PileDrawing {...drawn} text={text} />}
        {drawn && isInteractive && contents.count > 0 && canFollowWrites(session) && (
          <PileButton {...drawn} text={text} />
        )}
        {!drawn && !caption && kind === 'lacking' && (
          <p className="visually-hidden" data-testid="replication-lag">
            {names[node]}: {text}
          </p>
        )}
        {caption && (
          <p
            className={styles.caption}
            style={styleOf(caption)}
            data-kind={kind}
            data-testid={kind === 'lacking' ? 'replication-lag' : undefined}
            aria-hidden={drawn !== null}
          >
            {!drawn && <span className="visually-hidden">{names[node]}: </span>}
            <Parts phrases={pile.caption} width={caption.width} />
          </p>
        )}
      </div>
    );
  });
}

interface PileProps {
  readonly pile: PileModel;
  readonly scale: PileScale;
  readonly room: Box;
  readonly text: string;
}

function PileDrawing({ pile: { kind, contents, followed }, scale, room, text }: PileProps) {
  const { t, measure } = useFit();
  const { count, sent, followedAt, bufferShare } = contents;
  const { pitch } = scale;
  const buffer = bufferShare > 0 ? bufferBox(count, scale, room.width) : null;
  const own = followed === null ? null : squareOf(followedAt, count, scale);
  const left = pileExtent(count, scale).width + LABEL.distance;
  const spare = (buffer?.x ?? room.width) - left;
  const hasLabel = own && followed && spare >= LABEL.widthMin && room.height >= LABEL.height;
  const widthOf = (one: string): number => measure(one, true) + LABEL.padding;
  const command = hasLabel ? shortenToFit(followed, (one) => widthOf(one) <= spare) : '';
  const y = clamp(centreOf(own ?? room).y, LABEL.height / 2 - room.height, -LABEL.height / 2);
  return (
    <>
      <svg
        className={styles.pile}
        style={styleOf(room)}
        viewBox={`0 ${-room.height} ${room.width} ${room.height}`}
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an img cannot contain paths
        role="img"
        aria-label={followed ? t('cards.pileIncludes', { text, command: followed }) : text}
      >
        {buffer && <BufferLimit box={buffer} share={bufferShare} />}
        <Squares kind="sent" boxes={pileBoxes(0, sent, count, scale)} pitch={pitch} />
        <Squares kind={kind} boxes={pileBoxes(sent, count, count, scale)} pitch={pitch} />
        {hasLabel && (
          <path className={styles.leader} d={`M${rightOf(own)} ${centreOf(own).y}L${left} ${y}`} />
        )}
        {own && (
          <Squares
            kind={kind === 'lost' ? 'followedLost' : 'followed'}
            boxes={[own]}
            pitch={pitch}
          />
        )}
      </svg>
      {hasLabel && (
        <p
          className={styles.command}
          style={styleOf({
            x: room.x + left,
            y: bottomOf(room) + y - LABEL.height / 2,
            width: widthOf(command),
            height: LABEL.height,
          })}
          data-kind={kind}
          aria-hidden
        >
          {command}
        </p>
      )}
    </>
  );
}

/** The replica's output buffer fills the box, whose top edge is the limit. */
export function BufferLimit({ box, share }: { readonly box: Box; readonly share: number }) {
  const height = box.height * Math.min(1, share);
  const filled = { ...box, y: bottomOf(box) - height, height };
  return (
    <>
      <path className={styles.capacity} d={outlinePath([box])} />
      <path className={styles.buffer} d={outlinePath([filled])} />
      <path className={styles.limit} d={`M${box.x} ${box.y}H${rightOf(box)}`} />
    </>
  );
}

/** The pile can be empty during a rewind, so its button takes the focus back when this write reappears. */
const pileOf = perRun(() => ({
  chosen: null as { readonly node: number; readonly serial: number } | null,
}));

/** Covers the squares. The pointer or the arrow keys choose one, and a click rewinds to its write. */
function PileButton({ pile: { node, contents }, scale, room, text }: PileProps) {
  const session = useSession();
  const { t } = useFit();
  const [wanted, setWanted] = useState(0);
  const { writes, count } = contents;
  const cursor = Math.min(wanted, writes.length - 1);
  const width = pileExtent(Math.max(count, scale.columns), scale).width;
  const pointedBy = ({ currentTarget, clientX, clientY }: MouseEvent): number => {
    const box = currentTarget.getBoundingClientRect();
    const emPx = box.width / width;
    return squareAt(
      (clientX - box.left) / emPx,
      (clientY - box.bottom) / emPx,
      writes.length,
      scale,
    );
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    setWanted(clamp(cursor + step, 0, writes.length - 1));
  };
  const regainFocus = (button: HTMLElement | null): void => {
    const isChosen =
      pileOf(session).chosen?.node === node &&
      writes.some(({ serial }) => serial === pileOf(session).chosen?.serial);
    if (isChosen && document.activeElement === document.body)
      button?.focus({ preventScroll: true });
  };
  const square = squareOf(cursor, count, scale);
  const label = t('cards.rewindToWrite', { number: cursor + 1, all: count });
  return (
    <button
      ref={regainFocus}
      type="button"
      className={styles.choose}
      style={styleOf({ ...room, width })}
      aria-label={label}
      title={`${text}\n${label}`}
      onPointerMove={(event) => setWanted(pointedBy(event))}
      onKeyDown={onKeyDown}
      onBlur={() => (pileOf(session).chosen = null)}
      onClick={(event) => {
        const write = writes[event.detail === 0 ? cursor : pointedBy(event)];
        if (write === undefined) return;
        pileOf(session).chosen = { node, serial: write.serial };
        followWrite(session, write);
      }}
    >
      <i style={styleOf({ ...square, y: room.height + square.y })} />
    </button>
  );
}
