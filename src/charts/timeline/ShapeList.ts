/**
 * A list of rectangles to draw on the timeline, stored in reused typed arrays so that a redraw
 * allocates nothing.
 *
 * A shape has a box in CSS pixels, a kind (how to draw it), a value (such as a count or a role) and
 * the sequence number of its trace event, so the same list also serves for hit testing.
 */

export const ShapeKind = {
  role: 0,
  process: 1,
  pfail: 2,
  sdown: 3,
  odown: 4,
  fail: 5,
  electionDelay: 6,
  electionVotes: 7,
  leads: 8,
  tilt: 9,
  delayStart: 10,
  voteGranted: 11,
  voteDenied: 12,
  switched: 13,
  fault: 14,
  faultSpan: 15,
  fullSync: 16,
  service: 17,
  failingShare: 18,
  lost: 19,
  waiting: 20,
  slotsArrived: 21,
} as const;

export class ShapeList {
  kinds = new Uint8Array(256);
  /** The bounding box of each shape, as four consecutive values: x0, y0, x1, y1. */
  boxes = new Float32Array(1_024);
  values = new Float64Array(256);
  refs = new Int32Array(256);
  /** The row index of each shape. */
  rows = new Int32Array(256);
  count = 0;

  clear(): void {
    this.count = 0;
  }

  add(
    kind: number,
    row: number,
    box: readonly [x0: number, y0: number, x1: number, y1: number],
    value: number,
    ref: number,
  ): void {
    if (this.count === this.kinds.length) this.#grow();
    const at = this.count++;
    this.kinds[at] = kind;
    this.rows[at] = row;
    this.values[at] = value;
    this.refs[at] = ref;
    this.boxes.set(box, at * 4);
  }

  /** Returns the topmost (last drawn) shape within `slackPx` of a point, or -1 if there is none. */
  hit(xPx: number, yPx: number, slackPx: number): number {
    const { boxes } = this;
    for (let at = this.count - 1; at >= 0; at--) {
      const b = at * 4;
      if (xPx < (boxes[b] ?? 0) - slackPx || xPx > (boxes[b + 2] ?? 0) + slackPx) continue;
      if (yPx >= (boxes[b + 1] ?? 0) - 1 && yPx <= (boxes[b + 3] ?? 0) + 1) return at;
    }
    return -1;
  }

  #grow(): void {
    const size = this.kinds.length * 2;
    const kinds = new Uint8Array(size);
    const boxes = new Float32Array(size * 4);
    const values = new Float64Array(size);
    const refs = new Int32Array(size);
    const rows = new Int32Array(size);
    kinds.set(this.kinds);
    boxes.set(this.boxes);
    values.set(this.values);
    refs.set(this.refs);
    rows.set(this.rows);
    Object.assign(this, { kinds, boxes, values, refs, rows });
  }
}
