/** Chooses the text inside each bar of the phase row, and the text after the last bar. */
import { textEm } from '../textEm.ts';

export interface PhaseBox {
  readonly leftEm: number;
  readonly rightEm: number;
  readonly name: string;
  /** The phase's duration, or an empty string while it is running. */
  readonly length: string;
  readonly explanation: string;
  /** Whether the phase is running or selected, so that its text has priority after the bars. */
  readonly isPreferred: boolean;
}

/** Each level of detail includes the ones before it. */
export const Detail = { none: 0, name: 1, length: 2, explanation: 3 } as const;

export interface PhaseLabel {
  /** A value of `Detail`. */
  readonly detail: number;
  readonly isBeside: boolean;
}

/** The padding of a label inside its bar. */
const PADDING_EM = 0.9;
/** The gap and the colour swatch that precede a label after the bars. */
const SWATCH_EM = 1.7;
const DETAILS = [Detail.explanation, Detail.length, Detail.name] as const;

/**
 * The labels always read in the order of the phases, so a label moves after the bars only together
 * with all later ones.
 *
 * @param widthEm the width of the row, in em of the labels' font
 */
export function placePhaseLabels(
  boxes: readonly PhaseBox[],
  widthEm: number,
): readonly PhaseLabel[] {
  const labels = boxes.map((box): PhaseLabel => ({
    detail: detailFor(box, box.rightEm - box.leftEm - PADDING_EM, Detail.explanation),
    isBeside: false,
  }));
  let freeEm = widthEm - Math.max(0, ...boxes.map(({ rightEm }) => rightEm));
  const moveBeside = (at: number, most: number): void => {
    const box = boxes[at] as PhaseBox;
    const label = labels[at] as PhaseLabel;
    const later = labelsInsideAfter(at, boxes, labels);
    const laterEm = later.reduce((sum, one) => sum + SWATCH_EM + labelEm(one.box, one.detail), 0);
    const roomEm = freeEm - laterEm + (label.isBeside ? labelEm(box, label.detail) : -SWATCH_EM);
    const detail = detailFor(box, roomEm, most);
    if (labelEm(box, detail) <= labelEm(box, label.detail)) return;
    labels[at] = { detail, isBeside: true };
    for (const one of later) labels[one.at] = { detail: one.detail, isBeside: true };
    freeEm = roomEm - labelEm(box, detail);
  };
  const visible = [...boxes.keys()].filter((at) => isVisible(boxes[at] as PhaseBox, widthEm));
  const unnamed = visible.filter((at) => labels[at]?.detail === Detail.none);
  const preferred = visible.filter((at) => boxes[at]?.isPreferred);
  for (const at of unnamed) if (preferred.includes(at)) moveBeside(at, Detail.length);
  for (const at of unnamed.toReversed()) moveBeside(at, Detail.name);
  for (const at of unnamed.toReversed()) moveBeside(at, Detail.length);
  for (const at of preferred) moveBeside(at, Detail.explanation);
  return labels;
}

/** Returns the later labels that are inside their bars, with the detail that each must keep. */
function labelsInsideAfter(
  first: number,
  boxes: readonly PhaseBox[],
  labels: readonly PhaseLabel[],
): readonly { at: number; box: PhaseBox; detail: number }[] {
  return boxes.flatMap((box, at) => {
    const { detail, isBeside } = labels[at] as PhaseLabel;
    if (at <= first || isBeside || detail === Detail.none) return [];
    return { at, box, detail: box.isPreferred ? detail : Math.min(detail, Detail.length) };
  });
}

function isVisible({ leftEm, rightEm }: PhaseBox, widthEm: number): boolean {
  return rightEm > 0 && leftEm < widthEm;
}

function detailFor(box: PhaseBox, roomEm: number, most: number): number {
  return DETAILS.find((one) => one <= most && labelEm(box, one) <= roomEm) ?? Detail.none;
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
