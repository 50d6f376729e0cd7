/** The measurements of a page that the layout rules need. */

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The position of an element among the elements that clip or scroll it. */
export interface Placement {
  /** The area that is visible now. */
  readonly visible: Box;
  /** The area that is visible now, or after vertical scrolling. */
  readonly reachable: Box;
  /** Identifies the nearest ancestor that scrolls. Elements with the same value move together. */
  readonly scroller: number;
}

export interface Line extends Placement {
  readonly text: string;
  /** The line's width, and a height of 1 em. The font's leading is left out. */
  readonly box: Box;
  /** The font size after all transforms. */
  readonly sizePx: number;
  /** The nearest ancestor that has a background or a border, such as a button or a bar. */
  readonly frame: Box | null;
  readonly card: Box | null;
  readonly isArrowLabel: boolean;
  /** The index in `buttons` of the button that contains the text, or -1. */
  readonly button: number;
  /** The nearest test ID or landmark, for the failure message. */
  readonly part: string;
  /** The test IDs of all ancestors. */
  readonly testIds: readonly string[];
}

export interface Arrow extends Placement {
  readonly name: string;
  readonly points: readonly (readonly [x: number, y: number])[];
}

export interface Part extends Placement {
  readonly name: string;
  readonly box: Box;
}

export interface MeasuredButton extends Part {
  /** Describes the element that would receive a click on the button's centre, if it is another one. */
  readonly coveredBy: string | null;
  /** Whether the button draws nothing, and only makes its card clickable. */
  readonly isOverlay: boolean;
  readonly card: Box | null;
}

export interface MeasuredPage {
  readonly buttons: readonly MeasuredButton[];
  readonly headline: { readonly sizePx: number; readonly buttons: number } | null;
  readonly lines: readonly Line[];
  readonly arrows: readonly Arrow[];
  /** The name of a card is its node's index. */
  readonly cards: readonly Part[];
  readonly timeline: Part | null;
  readonly picture: Box | null;
  /** The picture's `data-form`, or null if the page has no picture. */
  readonly form: string | null;
}
