/**
 * Copies of a world along one branch, as few as keep every moment a short replay away.
 *
 * The start is always among them. When there are too many, or they weigh too much, the one goes whose
 * neighbours lie closest together, the older first: gaps grow evenly over the whole run. A heavy run (`isHeavy`) has no
 * copy of its start, which is made anew, and two others at least: where it was furthest, and where somebody looks.
 */
import { must } from '../base/assert.ts';
import type { EngineWorld, Weight } from '../engine/Engine.ts';
import { isBefore, type Moment } from './Moment.ts';

export interface Checkpoint {
  readonly moment: Moment;
  /** Never run: it is copied again before anything happens to it. Null: the start of a heavy run. */
  readonly world: EngineWorld | null;
  /** Estimated. */
  readonly weight: Weight;
}

const COUNT_MAX = 128;
export const COPIES_BYTES_MAX = 320 * 1024 * 1024;
/** Kept of a branch that is left: enough to come back. */
const COUNT_LEFT = 6;

export class Checkpoints {
  private list: Checkpoint[];
  private readonly countMax: number;

  constructor(list: readonly Checkpoint[], countMax = COUNT_MAX) {
    this.list = [...list];
    this.countMax = countMax;
  }

  get count(): number {
    return this.list.length;
  }

  get newest(): Checkpoint {
    return must(this.list[this.list.length - 1], 'the start is always a checkpoint');
  }

  /** The last one that is at or before the wanted place. */
  lastWhere(isUsable: (moment: Moment) => boolean): Checkpoint {
    for (let i = this.list.length - 1; i > 0; i--) {
      const checkpoint = this.list[i] as Checkpoint;
      if (isUsable(checkpoint.moment)) return checkpoint;
    }
    return must(this.list[0], 'the start is always a checkpoint');
  }

  /** The copies of earlier places, the latest first. */
  *worldsBefore({ events }: Moment): IterableIterator<EngineWorld> {
    for (let i = this.list.length - 1; i >= 0; i--) {
      const { moment, world } = this.list[i] as Checkpoint;
      if (moment.events < events && world !== null) yield world;
    }
  }

  /** Events between the checkpoints around this place, for deciding whether another is worth it. */
  eventsSinceLast(moment: Moment): number {
    return moment.events - this.lastWhere((one) => one.events <= moment.events).moment.events;
  }

  add(checkpoint: Checkpoint): void {
    const at = this.list.findIndex((one) => one.moment.events > checkpoint.moment.events);
    this.list.splice(at < 0 ? this.list.length : at, 0, checkpoint);
    const [least, spared] = this.isHeavy ? [3, checkpoint] : [2, null];
    while (
      this.list.length > this.countMax ||
      (this.list.length > least && this.bytes() > COPIES_BYTES_MAX)
    )
      this.dropOne(spared);
  }

  private get isHeavy(): boolean {
    return this.oldest.world === null;
  }

  get oldest(): Checkpoint {
    return must(this.list[0], 'there is always a checkpoint');
  }

  /** Forgets the first: what lies before the second can no longer be reached. */
  dropOldest(): void {
    if (this.list.length > 1) this.list.shift();
  }

  /** All of them, as `change` makes them. */
  map(change: (checkpoint: Checkpoint) => Checkpoint): Checkpoints {
    return new Checkpoints(this.list.map(change));
  }

  /** The checkpoints that a branch leaving at this moment shares with us. */
  upTo(moment: Moment): Checkpoints {
    return new Checkpoints(this.list.filter((one) => !isBefore(moment, one.moment)));
  }

  /** The branch is left: keeps a few, or none that is heavy. */
  rest(): void {
    while (this.list.length > (this.isHeavy ? 1 : COUNT_LEFT)) this.dropOne(null);
  }

  private bytes(): number {
    const files = new Map(this.list.flatMap(({ weight }) => [...weight.files]));
    const own = this.list.reduce((sum, { weight }) => sum + weight.bytes, 0);
    return [...files.values()].reduce((sum, bytes) => sum + bytes, own);
  }

  private dropOne(spared: Checkpoint | null): void {
    let drop = 1;
    let smallest = Infinity;
    for (let i = 1; i < this.list.length - 1; i++) {
      const gap = this.eventsAt(i + 1) - this.eventsAt(i - 1);
      if (gap < smallest && this.list[i] !== spared) [smallest, drop] = [gap, i];
    }
    this.list.splice(drop, 1);
  }

  private eventsAt(index: number): number {
    return (this.list[index] as Checkpoint).moment.events;
  }
}
