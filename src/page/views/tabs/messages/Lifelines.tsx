import { shorten } from '../../../../model/base/shorten.ts';
import { hueOfNode } from '../../shared/chart/hueOf.ts';
import styles from './Diagram.module.css';
import type { SequenceLayout } from './layoutSequence.ts';
import type { Sequence } from './Sequence.ts';
import { useSession } from '../../../store/session/context.ts';

interface Props {
  readonly sequence: Sequence;
  readonly layout: SequenceLayout;
}

/** The background of the diagram: the folds, each node's lifeline, and a dot for each note. */
export function Lifelines({ sequence: { capture, lanes, notes }, layout: { time, point } }: Props) {
  const session = useSession();
  return (
    <g aria-hidden>
      {time.folds.map(({ fromPx, toPx }) => {
        const [x, y] = point(fromPx, -0.5);
        const [right, bottom] = point(toPx, lanes.length - 0.5);
        return (
          <rect
            key={fromPx}
            className={styles.fold}
            x={x}
            y={y}
            width={right - x}
            height={bottom - y}
          />
        );
      })}
      {lanes.flatMap(({ node }, lane) => {
        const changes =
          node === null
            ? [{ atUs: capture.fromUs, state: 'group' }]
            : capture.lifelines.filter((change) => change.node === node);
        return changes.map(({ atUs, state }, at) => (
          <path
            key={`${lane}/${at}`}
            className={styles.lifeline}
            data-state={state}
            style={hueOfNode(session, node ?? -1)}
            d={`M${point(time.at(atUs), lane).join()}L${point(time.at(changes[at + 1]?.atUs ?? capture.toUs), lane).join()}`}
          />
        ));
      })}
      {notes.map(({ seq, atUs, lane }) => {
        const [x, y] = point(time.at(atUs), lane);
        return <circle key={seq} className={styles.dot} cx={x} cy={y} r={3.5} />;
      })}
    </g>
  );
}

const CHAR_PX = 8;

export function LaneNames({
  sequence: { lanes },
  layout: { point, isVertical, namesPx, lanePx },
}: Props) {
  return (
    <g aria-hidden className={styles.names}>
      {lanes.map(({ name, node }, lane) => {
        const [x, y] = point(0, lane);
        const charsMax = Math.floor((isVertical ? lanePx : namesPx) / CHAR_PX) + 1;
        return (
          <text
            key={lane}
            x={isVertical ? x : namesPx / 2}
            y={isVertical ? namesPx / 2 : y}
            data-group={node === null || undefined}
          >
            {node === null ? name : shorten(name, charsMax)}
          </text>
        );
      })}
    </g>
  );
}
