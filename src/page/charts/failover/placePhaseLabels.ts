/** Chooses the text inside the bars of the phase row, above them, and after the last one. */
import { sum } from 'd3-array';
import { textEm } from '../../../model/base/textEm.ts';

export interface PhaseBox {
  readonly leftEm: number;
  readonly rightEm: number;
  readonly name: string;
  /** The phase's duration, or an empty string while it is running. */
  readonly length: string;
  readonly explanation: string;
  /** Whether the phase is running or blocked, so that its bar ends at the cursor. */
  readonly isOpen: boolean;
  readonly isSelected: boolean;
  /** Whether the mark of the phase's event precedes the label inside the bar. */
  readonly hasMark?: boolean;
}

/** Each level of detail includes the ones before it. */
export const Detail = { none: 0, name: 1, length: 2, explanation: 3 } as const;

export interface PhaseLabel {
  /** The index of the phase. */
  readonly at: number;
  /** A value of `Detail`. */
  readonly detail: number;
}

export interface PhaseLabels {
  /** The detail inside each bar. */
  readonly inside: readonly number[];
  /** The phases that have no other label. If they cannot stay near their bars, they form a list without `leftEm`. */
  readonly above: readonly (PhaseLabel & { readonly leftEm?: number })[];
  readonly beside: PhaseLabel | null;
  /** As many of the phases that are still to come as fit after the bars. */
  readonly upcoming: string;
}

/** The padding of a label inside its bar. */
const PADDING_EM = 0.9;
const MARK_EM = 1.2;
/** The gap and the colour swatch that precede a label outside its bar. */
const SWATCH_EM = 1.7;
/** Labels that fill more than this share of their line push each other far from their bars. */
const CROWDED_SHARE = 0.7;
/** A label that is farther from its bar would read as a later or an earlier event. */
const DRIFT_EM_MAX = 12;
const DETAILS = [Detail.explanation, Detail.length, Detail.name] as const;

/**
 * Every visible phase is named, and no bar changes its width for that.
 *
 * @param widthEm the width of the row, in em of the labels' font
 * @param later the names of the phases that have not begun
 */
export function placePhaseLabels(
  boxes: readonly PhaseBox[],
  widthEm: number,
  later: readonly string[] = [],
): PhaseLabels {
  const fitting = boxes.map((box) => detailFor(box, freeEmIn(box, Detail.none)));
  const freeEm = widthEm - Math.max(0, ...boxes.map(({ rightEm }) => rightEm));
  const visible = [...boxes.entries()].filter(([, box]) => box.rightEm > 0 && box.leftEm < widthEm);
  const [at, box] = visible.find(([, one]) => one.isSelected) ??
    visible.findLast(([, one]) => one.isOpen) ?? [-1];
  const detail = box
    ? detailBeside(box, fitting[at] ?? Detail.none, freeEm - SWATCH_EM, later)
    : Detail.none;
  const beside = detail === Detail.none ? null : { at, detail };
  // A label after the bars adjoins only the last one, so any other bar keeps its own label too.
  const moved = beside !== null && at === boxes.length - 1 ? at : -1;
  const unnamed = visible.filter(([one]) => fitting[one] === Detail.none && one !== moved);
  const besideEm = box && beside ? SWATCH_EM + labelEm(box, detail) : 0;
  return {
    inside: fitting.map((own, one) => (one === moved ? Detail.none : own)),
    above: placeAbove(unnamed, widthEm),
    beside,
    upcoming: visible.length === 0 ? '' : listUpcoming(later, freeEm - besideEm),
  };
}

/** The later phases matter more than the running phase's explanation, but less than its name. */
function detailBeside(
  box: PhaseBox,
  inside: number,
  roomEm: number,
  later: readonly string[],
): number {
  const laterEm = box.isSelected ? 0 : upcomingEm(listUpcoming(later, Infinity));
  const least = Math.min(Detail.length, detailFor(box, roomEm));
  const detail = Math.max(least, detailFor(box, roomEm - laterEm));
  return labelEm(box, detail) > labelEm(box, inside) ? detail : Detail.none;
}

function listUpcoming(names: readonly string[], roomEm: number): string {
  for (let count = names.length; count > 0; count--) {
    const shown = count === names.length ? names : [...names.slice(0, count), '…'];
    const text = shown.map((name) => `→ ${name}`).join(' ');
    if (upcomingEm(text) <= roomEm) return text;
  }
  return '';
}

function upcomingEm(text: string): number {
  return text === '' ? 0 : textEm(text) + PADDING_EM;
}

/** The labels have their durations only if that keeps them near their bars. */
function placeAbove(
  phases: readonly (readonly [number, PhaseBox])[],
  widthEm: number,
): PhaseLabels['above'] {
  const widthsWith = (detail: number): readonly number[] =>
    phases.map(([, box]) => SWATCH_EM + textEm(phaseText(box, detail)[0]));
  const detail =
    sum(widthsWith(Detail.length)) <= widthEm * CROWDED_SHARE ? Detail.length : Detail.name;
  const widths = widthsWith(detail);
  if (sum(widths) > widthEm) return phases.map(([at]) => ({ at, detail }));
  const centres = phases.map(([, box]) => (box.leftEm + box.rightEm) / 2);
  const lefts = spread(centres, widths, widthEm);
  const isAdrift = phases.some(
    ([, { leftEm, rightEm }], place) =>
      Math.max((lefts[place] ?? 0) - rightEm, leftEm - (lefts[place] ?? 0) - (widths[place] ?? 0)) >
      DRIFT_EM_MAX,
  );
  if (isAdrift) return phases.map(([at]) => ({ at, detail }));
  return phases.map(([at], place) => ({
    at,
    detail,
    leftEm: Math.floor((lefts[place] ?? 0) * 4) / 4,
  }));
}

/** Returns the left edges of labels. Those that would overlap form a group around their mean place. */
function spread(
  centres: readonly number[],
  widths: readonly number[],
  widthEm: number,
): readonly number[] {
  const offsets = widths.map((_, at) => sum(widths.slice(0, at)));
  const mean = (values: readonly number[]): number => sum(values) / values.length;
  // A label's shift is its distance from the place that it has when all are packed to the left.
  const groups: number[][] = [];
  for (const [at, centre] of centres.entries()) {
    const shifts = [centre - (widths[at] ?? 0) / 2 - (offsets[at] ?? 0)];
    while (mean(groups.at(-1) ?? [-Infinity]) > mean(shifts)) shifts.push(...(groups.pop() ?? []));
    groups.push(shifts);
  }
  return groups
    .flatMap((shifts) =>
      shifts.map(() => Math.max(0, Math.min(widthEm - sum(widths), mean(shifts)))),
    )
    .map((shift, at) => shift + (offsets[at] ?? 0));
}

/** Returns the room that is left in a bar after a label of this detail. */
export function freeEmIn(box: PhaseBox, detail: number): number {
  const markEm = box.hasMark ? MARK_EM : 0;
  return box.rightEm - box.leftEm - PADDING_EM - markEm - labelEm(box, detail);
}

function detailFor(box: PhaseBox, roomEm: number): number {
  return DETAILS.find((one) => labelEm(box, one) <= roomEm) ?? Detail.none;
}

function labelEm(box: PhaseBox, detail: number): number {
  const [bold, plain] = phaseText(box, detail);
  return textEm(bold, true) + textEm(plain);
}

/** Returns the bold and the plain part of a label. */
export function phaseText(
  { name, length, explanation }: Pick<PhaseBox, 'name' | 'length' | 'explanation'>,
  detail: number,
): readonly [bold: string, plain: string] {
  if (detail === Detail.none) return ['', ''];
  return [
    detail >= Detail.length && length !== '' ? `${name} ${length}` : name,
    detail === Detail.explanation && explanation !== '' ? ` · ${explanation}` : '',
  ];
}
