import {
  memo,
  useLayoutEffect,
  useMemo,
  useRef,
  type MouseEvent,
  type ReactNode,
  type RefObject,
} from 'react';
import { useT } from '../../shared/language/useT.ts';
import { pointerOnDrawing, useTextScale } from '../../../ui/textScale.ts';
import { useSize } from '../../../ui/useSize.ts';
import { Arrow, arrowId } from './Arrow.tsx';
import styles from './Diagram.module.css';
import { hideClippedLabels } from './hideClippedLabels.ts';
import {
  arrowNear,
  layoutSequence,
  type PlacedArrow,
  type SequenceLayout,
} from './layoutSequence.ts';
import { LaneNames, Lifelines } from './Lifelines.tsx';
import { placeLabels } from './placeLabels.ts';
import type { Sequence } from './Sequence.ts';
import type { MessageSelection } from './useMessageSelection.ts';
import { useRun } from '../../../store/session/context.ts';

interface DiagramProps {
  readonly sequence: Sequence;
  readonly selection: MessageSelection;
  readonly zoom: number;
  /** Whether a line marks the run's present time. */
  readonly hasCursor?: boolean;
  /** Receives the element that is exported as an image. */
  readonly picture: RefObject<HTMLDivElement | null>;
}

export const Diagram = memo(function Diagram(props: DiagramProps) {
  const { sequence, selection, zoom, picture, hasCursor = false } = props;
  const t = useT();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const scale = useTextScale(box);
  const layout = useMemo(
    () =>
      layoutSequence(
        sequence,
        { width: Math.floor(size.width / scale), height: Math.floor(size.height / scale) },
        zoom,
      ),
    [sequence, size, scale, zoom],
  );
  const labels = useMemo(() => placeLabels(sequence, layout), [sequence, layout]);
  const { width, height, isVertical, namesPx, arrows } = layout;
  const { message: selected, causes } = selection;
  useScrollTo(
    box,
    arrows.find(({ message }) => message === selected) ?? mainArrow(sequence, arrows),
    size.height,
    scale,
  );
  useRestoredFocus(box, selected !== undefined);
  useLayoutEffect(() => {
    if (box.current !== null) hideClippedLabels(box.current);
  });
  const pick = (event: MouseEvent): void => {
    const { x, y } = pointerOnDrawing(picture.current ?? event.currentTarget, event);
    selection.select(arrowNear(layout, [x, y])?.message);
  };
  const emphasisOf = ({ message }: PlacedArrow) =>
    message === selected ? 'selected' : causes.messages.includes(message) ? 'cause' : 'faint';
  return (
    <div
      ref={box}
      className={styles.diagram}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- the options are SVG shapes
      role="listbox"
      tabIndex={0}
      aria-label={t('messages.diagram')}
      aria-activedescendant={selected && arrowId(selected.id)}
      data-vertical={isVertical || undefined}
      onClick={pick}
      onScroll={({ currentTarget }) => hideClippedLabels(currentTarget)}
      onKeyDown={selection.onKeyDown}
    >
      <div ref={picture}>
        <svg role="presentation" {...magnified(width, height, scale)}>
          <Lifelines sequence={sequence} layout={layout} />
          <LaneNames sequence={sequence} layout={layout} />
          {hasCursor && <Cursor sequence={sequence} layout={layout} />}
          {arrows.map((arrow) => (
            <Arrow key={arrow.message.id} arrow={arrow} emphasis={selected && emphasisOf(arrow)} />
          ))}
          <g aria-hidden className={styles.labels}>
            {labels
              .filter(({ kind }) => kind === 'time')
              .map(({ x, y }) => (
                <path key={x + y} d={isVertical ? `M68 ${y}h5` : `M${x} 19v6`} />
              ))}
            {labels.map(({ text, kind, x, y }, at) => (
              <text key={at} x={x} y={y} data-kind={kind}>
                {text}
              </text>
            ))}
          </g>
        </svg>
      </div>
      <svg
        aria-hidden
        className={styles.pinned}
        {...magnified(isVertical ? width : namesPx, isVertical ? namesPx : height, scale)}
      >
        <LaneNames sequence={sequence} layout={layout} />
      </svg>
    </div>
  );
});

function Cursor({
  sequence: { capture, lanes },
  layout,
}: {
  readonly sequence: Sequence;
  readonly layout: SequenceLayout;
}): ReactNode {
  const nowUs = useRun(({ transport }) => transport.nowUs);
  if (nowUs < capture.fromUs || nowUs > capture.toUs) return null;
  const ends = [-0.5, lanes.length - 0.5].map((lane) => layout.point(layout.time.at(nowUs), lane));
  return <path className={styles.cursor} d={`M${ends.join('L')}`} data-testid="diagram-cursor" />;
}

/** Returns the attributes that magnify an SVG drawing of this size. */
function magnified(width: number, height: number, scale: number) {
  return { viewBox: `0 0 ${width} ${height}`, width: width * scale, height: height * scale };
}

/** The end of the election, or else the latest message. Sentinel repeats its requests afterwards. */
function mainArrow({ capture }: Sequence, arrows: readonly PlacedArrow[]): PlacedArrow | undefined {
  const untilUs = capture.events.findLast(({ kind }) => kind === 'repl.promoted')?.atUs ?? Infinity;
  return (
    arrows.findLast(({ message }) => message.group === 'votes' && message.sentUs <= untilUs) ??
    arrows.at(-1)
  );
}

/** Takes the focus when applying a fault or closing the details has removed the focused button. */
function useRestoredFocus(box: RefObject<HTMLElement | null>, hasSelection: boolean): void {
  const hadSelection = useRef(false);
  useLayoutEffect(() => {
    hadSelection.current ||= hasSelection;
    if (hadSelection.current && document.activeElement === document.body) box.current?.focus();
  }, [box, hasSelection]);
}

/** The share of the visible area, on each side, in which an arrow counts as out of view. */
const EDGE = 0.15;

/** Brings an arrow into view whenever it moves or the visible height changes. */
function useScrollTo(
  box: RefObject<HTMLElement | null>,
  arrow: PlacedArrow | undefined,
  heightPx: number,
  scale: number,
): void {
  const { start = [0, 0], end = start } = arrow ?? {};
  const x = scale * Math.min(start[0], end[0]);
  const y = scale * Math.min(start[1], end[1]);
  useLayoutEffect(() => {
    if (box.current === null || heightPx === 0) return;
    const { scrollLeft, scrollTop, clientWidth } = box.current;
    const scroll = (atPx: number, fromPx: number, lengthPx: number): number =>
      Math.abs((atPx - fromPx) / lengthPx - 0.5) < 0.5 - EDGE ? fromPx : atPx - lengthPx / 2;
    box.current.scrollTo(scroll(x, scrollLeft, clientWidth), scroll(y, scrollTop, heightPx));
  }, [box, x, y, heightPx]);
}
