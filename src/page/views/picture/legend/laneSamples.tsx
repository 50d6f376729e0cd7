/** A sample of each mark of the lanes, drawn by the picture's own components and classes. */
import { Pause } from 'lucide-react';
import type { ReactNode } from 'react';
import { pileBoxes, pileScaleFor, strikePath } from '../../../charts/cards/pileGeometry.ts';
import { headOf, pathOf } from '../../../charts/cards/route.ts';
import { closedPathOf, laneOutline, stripesWithin } from '../../../charts/lanes/laneShapes.ts';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import arrows from '../cards/Arrows.module.css';
import { SyncBar } from '../cards/Arrows.tsx';
import type { Card, CardLink, LaneState } from '../cards/CardsModel.ts';
import { CutCross } from '../cards/CutMarks.tsx';
import { GapShape } from '../cards/Gaps.tsx';
import cuts from '../cards/CutMarks.module.css';
import lanes from '../cards/Lanes.module.css';
import { KeyBars } from '../cards/marks/KeyBars.tsx';
import { MeterBoxes } from '../cards/marks/Meter.tsx';
import { BufferLimit } from '../cards/marks/Piles.tsx';
import { Ring } from '../cards/marks/Ring.tsx';
import { Squares, type SquareKind } from '../cards/marks/Squares.tsx';
import cards from '../cards/NodeCard.module.css';
import { NoEntrySign } from '../cards/NoEntrySigns.tsx';
import { sayCount } from '../cards/Phrase.ts';
import picture from '../cards/Picture.module.css';
import { SlotMap } from '../cards/SlotMap.tsx';
import { styleOf } from '../cards/styleOf.ts';
import { Crown, StoppedMark } from '../NodeGlyphs.tsx';
import styles from './Legend.module.css';

/** These lengths are in em. `FRAME` matches Legend.module.css. */
const FRAME = { x: 0, y: 0, width: 5, height: 2.4 };
const VIEW_BOX = `0 0 ${FRAME.width} ${FRAME.height}`;
const MIDDLE = FRAME.height / 2;
const LINE = [0.2, 4.8].map((x) => ({ x, y: MIDDLE }));
const SCALE = { ...pileScaleFor({ width: 20, height: 5 }), columns: 4, rows: 2, widthMax: 5 };
const RANGES = [
  { first: 0, last: SLOT_COUNT / 2 - 1, node: 0, shard: 0, isStale: true },
  { first: SLOT_COUNT / 2, last: SLOT_COUNT - 1, node: 1, shard: 1, isStale: false },
];

function centred(width: number, height = width) {
  return { x: (FRAME.width - width) / 2, y: MIDDLE - height / 2, width, height };
}

function frame(content: ReactNode): ReactNode {
  return <div className={styles.frame}>{content}</div>;
}

interface NodeSample {
  readonly name: string;
  readonly look: Card['look'];
  readonly glyph?: ReactNode;
  readonly isPaused?: true;
  readonly isRound?: true;
}

function node({ name, look, glyph, isPaused, isRound }: NodeSample): ReactNode {
  return frame(
    <div
      className={cards.card}
      style={styleOf(isRound ? centred(FRAME.height) : centred(FRAME.width, 2))}
      data-look={look}
      data-shape={isRound ? 'round' : 'thin'}
      data-paused={isPaused}
    >
      <div className={cards.face}>
        <p className={cards.header}>
          <b className={cards.name}>{name}</b>
          <span className={cards.role} />
          {glyph}
        </p>
      </div>
    </div>,
  );
}

function lane(state: LaneState, sign?: ReactNode): ReactNode {
  const outline = laneOutline(FRAME, { left: false, right: false });
  return frame(
    <>
      <svg className={lanes.lanes} viewBox={VIEW_BOX}>
        <g data-state={state}>
          <path d={closedPathOf(outline)} />
          {state === 'noMaster' && <path className={lanes.stripes} d={stripesWithin(outline)} />}
        </g>
      </svg>
      {sign}
    </>,
  );
}

function link(kind: CardLink['kind'], state: CardLink['state'], mark: ReactNode): ReactNode {
  return (
    <svg className={arrows.arrows} viewBox={VIEW_BOX}>
      <g data-kind={kind} data-state={state}>
        <path d={pathOf(LINE)} data-arrow />
        {mark}
      </g>
    </svg>
  );
}

function arrow(kind: CardLink['kind'], dots?: ReactNode): ReactNode {
  const head = kind !== 'client' && <path d={pathOf(headOf(LINE, 0.65))} />;
  return frame(
    <>
      {link(kind, 'up', head)}
      {dots}
    </>,
  );
}

function dot(kind: CardLink['kind'], x: number, isReply?: true): ReactNode {
  const style = { translate: `${x}em ${MIDDLE}em` };
  return <i className={arrows.dot} style={style} data-dot={kind} data-reply={isReply} />;
}

function drawing(content: ReactNode): ReactNode {
  return (
    <svg className={styles.drawing} viewBox="0 -2 5 2">
      {content}
    </svg>
  );
}

function pile(kind: SquareKind, count = 6): ReactNode {
  return drawing(
    <Squares kind={kind} boxes={pileBoxes(0, count, count, SCALE)} pitch={SCALE.pitch} />,
  );
}

export const LANE_SAMPLES = {
  master: node({ name: 'A', look: 'master', glyph: <Crown className={cards.glyph} /> }),
  replica: node({ name: 'A/1', look: 'replica' }),
  stopped: node({ name: 'A', look: 'stopped', glyph: <StoppedMark className={cards.glyph} /> }),
  paused: node({
    name: 'A',
    look: 'stopped',
    glyph: <Pause className={cards.glyph} fill="currentColor" />,
    isPaused: true,
  }),
  sentinel: node({ name: 'S1', look: 'sentinel', isRound: true }),
  keys: frame(
    <KeyBars
      line={{ solid: 9, hollow: 3, atRisk: 0, phrase: sayCount('cards.keys', 'quiet', 900) }}
      width={FRAME.width}
    />,
  ),
  noMaster: lane('noMaster'),
  rejecting: lane('rejecting', <NoEntrySign box={centred(1.6)} label="" />),
  map: frame(
    <SlotMap box={centred(2.2, FRAME.height)} ranges={RANGES} names={['A', 'B']} bar={undefined} />,
  ),
  request: arrow(
    'client',
    <>
      {dot('client', 1.7)}
      {dot('client', 3.3, true)}
    </>,
  ),
  write: arrow('replication', dot('replication', 2.2)),
  report: arrow('report'),
  vote: arrow('vote'),
  broken: frame(
    link('replication', 'broken', <path className={arrows.cross} d={strikePath([centred(1.4)])} />),
  ),
  partition: frame(<GapShape box={centred(1, FRAME.height)} label="" />),
  voters: (
    <span>
      <i className={picture.voter} data-reached />
      <i className={picture.voter} data-reached />
      <i className={picture.voter} />
    </span>
  ),
  cut: (
    <i className={`${cuts.cut} ${styles.cut}`}>
      <CutCross />
    </i>
  ),
  timer: (
    <span className={styles.rings}>
      <Ring state="overdue" filled={0.65} />
      <Ring state="suspected" filled={1} />
      <Ring state="failed" filled={1} />
    </span>
  ),
  countdown: (
    <MeterBoxes
      kind="votes"
      boxes={[]}
      count={0}
      needed={0}
      countdown={{ leads: true, filled: 0.7, time: '' }}
      width={FRAME.width}
    />
  ),
  meter: (
    <MeterBoxes kind="votes" boxes={['B', 'C', 'A']} count={1} needed={2} width={FRAME.width} />
  ),
  lacking: pile('lacking'),
  sent: pile('sent'),
  merged: pile('lacking', 500),
  atRisk: pile('atRisk'),
  lost: pile('lost'),
  only: pile('only'),
  followed: pile('followed', 1),
  sync: drawing(<SyncBar route={LINE.map(({ x }) => ({ x, y: -1 }))} share={0.6} />),
  buffer: drawing(<BufferLimit box={{ x: 1.7, y: -1.8, width: 1.4, height: 1.7 }} share={0.6} />),
} as const;
