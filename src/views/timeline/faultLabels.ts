/**
 * Lays out the labels in the timeline's fault row. If a fault's label would cover a later fault,
 * the two faults share one label.
 */
import { timeToPx, type TimeView } from '../../charts/time/TimeView.ts';
import type { MarkTrack } from '../../charts/timeline/MarkTrack.ts';

export interface FaultMark {
  readonly xPx: number;
  readonly seq: number;
}

export interface FaultLabel {
  readonly xPx: number;
  readonly text: string;
  /** The first and last fault that the label covers. */
  readonly firstSeq: number;
  readonly lastSeq: number;
}

/** Maximum number of faults named in one label. The remaining faults are shown as an ellipsis. */
const NAMES_MAX = 3;

export function faultMarks(track: MarkTrack, view: TimeView, widthPx: number): FaultMark[] {
  const marks: FaultMark[] = [];
  for (let at = track.firstFrom(view.fromUs); at < track.count; at++) {
    const atUs = track.times[at] ?? 0;
    if (atUs > view.toUs) break;
    marks.push({ xPx: timeToPx(view, atUs, widthPx), seq: track.refs[at] ?? -1 });
  }
  return marks;
}

/** @param widthOf returns the width of a label, including its margins */
export function faultLabels(
  marks: readonly FaultMark[],
  labelOf: (seq: number) => string,
  widthOf: (text: string) => number,
): readonly FaultLabel[] {
  const labels: FaultLabel[] = [];
  let names = new Set<string>();
  let freeFromPx = -Infinity;
  for (const { xPx, seq } of marks) {
    const shared = xPx < freeFromPx ? labels.pop() : undefined;
    if (shared === undefined) names = new Set();
    const label = { xPx, firstSeq: seq, text: '', ...shared, lastSeq: seq };
    if (names.size <= NAMES_MAX) {
      names.add(labelOf(seq));
      label.text = [...names].map((name, at) => (at < NAMES_MAX ? name : '…')).join(', ');
      freeFromPx = label.xPx + widthOf(label.text);
    }
    labels.push(label);
  }
  return labels;
}
