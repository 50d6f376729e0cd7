/**
 * One opened run and its whole past: branches, checkpoints, and the cursor that stands somewhere in it.
 *
 * History is setup + inputs. Going somewhere is: the nearest copy before it, then replay. Nothing here
 * knows wall time, pages or messages; `Session` slices the work and paces it.
 */
import { assert, must } from '../base/assert.ts';
import { fail, ok, type Result } from '../base/Result.ts';
import type { RequestError } from '../protocol/messages.ts';
import type { RunSetup } from '../protocol/RunSetup.ts';
import type { TimedInput, WorldInput } from '../protocol/WorldInput.ts';
import type { Branch } from './Branch.ts';
import { Checkpoints, type Checkpoint } from './Checkpoints.ts';
import { ClientLog } from './ClientLog.ts';
import { Cursor } from './Cursor.ts';
import { crashInput, isCrashedAgain } from './crashInput.ts';
import type { Engine, EngineWorld, HistorySink, NumberedReply } from '../engine/Engine.ts';
import { isHeavy } from './isHeavy.ts';
import { beyond } from '../formats/validation/keepWithin.ts';
import { isBefore, START, type Moment } from './Moment.ts';
import { TraceLog } from './TraceLog.ts';

/** More events within one microsecond can only be a loop without cost: a bug. */
const EVENTS_PER_US_MAX = 1_000_000;

/** Part of a history that was made elsewhere. Its worlds write to `sink`. */
export interface PastStretch {
  readonly branch: Branch;
  readonly sink: HistorySink;
}

export class Run {
  readonly setup: RunSetup;
  readonly cursor: Cursor;
  readonly branches: Branch[] = [];
  readonly sink: HistorySink;
  /** See `isHeavy`. */
  readonly isHeavy: boolean;
  /** The input being given: part of a crash's reproduction before it is part of the history. */
  inHand: TimedInput | null = null;
  private readonly engine: Engine;
  /** Processes that have crashed. */
  private crashes = 0;

  /** @param past a stretch of another run's history to stand in, at its first checkpoint */
  constructor(
    engine: Engine,
    setup: RunSetup,
    inputs: readonly TimedInput[],
    past: PastStretch | null = null,
  ) {
    this.engine = engine;
    this.setup = setup;
    this.sink = past?.sink ?? { events: [], isOn: true, replies: [] };
    this.isHeavy = past === null && isHeavy(setup.processes.length);
    const main = past?.branch ?? this.openBranch(inputs);
    const start = main.checkpoints.lastWhere(() => false);
    this.branches.push(main);
    this.cursor = new Cursor(engine, this.sink, main, this.restore(start));
    this.cursor.jump(main, this.cursor.world, start.moment);
  }

  /** The first branch of a new run, at its start. */
  private openBranch(inputs: readonly TimedInput[]): Branch {
    const { engine, setup } = this;
    const world = this.isHeavy ? null : engine.createWorld(setup, this.sink);
    const weight = world === null ? { bytes: 0, files: new Map() } : engine.look.weigh(world);
    const start = { moment: START, world, weight };
    return {
      id: 0,
      parent: -1,
      forkedAtUs: 0,
      inputs: [...inputs],
      head: START,
      checkpoints: new Checkpoints([start]),
      trace: new TraceLog(setup.processes.length),
      clients: new ClientLog(),
      repliesShown: 0,
    };
  }

  /** A world that may be run. */
  private restore({ world }: Checkpoint): EngineWorld {
    const { engine } = this;
    return world === null ? engine.createWorld(this.setup, this.sink) : engine.copyWorld(world);
  }

  get branch(): Branch {
    return this.cursor.branch;
  }

  get nowUs(): number {
    return this.cursor.world.nowUs;
  }

  /** Nodes that there are at this moment. */
  get nodeCount(): number {
    return this.engine.look.nodeCount(this.cursor.world);
  }

  hash(): string {
    return this.engine.hashWorld(this.cursor.world);
  }

  /** Inputs given up to now, and the one in hand. */
  inputsSoFar(): readonly TimedInput[] {
    const given = this.branch.inputs.slice(0, this.cursor.moment.inputs);
    return this.inHand === null ? given : [...given, this.inHand];
  }

  /** Advances like the cursor; but an error in a process's code ends that process, and nothing else. */
  advance(untilUs: number, eventsMax: number): boolean {
    try {
      return this.cursor.advance(untilUs, eventsMax);
    } catch (thrown) {
      this.crash(thrown, 1);
      return false;
    }
  }

  /** Remembers this place. */
  checkpoint(): void {
    this.keep(this.engine.copyWorld(this.cursor.world));
  }

  private keep(world: EngineWorld): void {
    const { moment, branch } = this.cursor;
    const weight = this.engine.look.weigh(world);
    this.engine.packPast(branch.checkpoints.worldsBefore(moment), world);
    branch.checkpoints.add({ moment, world, weight });
  }

  /** Goes to the nearest place from which a replay reaches every moment after those usable. */
  rewind(isUsable: (moment: Moment) => boolean): void {
    const here = this.cursor.moment;
    const { moment } = this.branch.checkpoints.lastWhere(isUsable);
    if (isUsable(here) && !isBefore(here, moment)) return;
    // The world that is left is a copy that costs nothing: the way back to the present is short.
    const isFurthest =
      !this.cursor.isLookingBack && this.branch.checkpoints.eventsSinceLast(here) > 0;
    if (this.isHeavy && isFurthest) this.keep(this.cursor.world);
    this.goBack(isUsable);
  }

  /** Goes to the last checkpoint that is usable, wherever we stand. */
  goBack(isUsable: (moment: Moment) => boolean): void {
    const checkpoint = this.branch.checkpoints.lastWhere(isUsable);
    this.cursor.jump(this.branch, this.restore(checkpoint), checkpoint.moment);
  }

  /**
   * Acts now. In the past it first leaves the branch: what followed there stays as it was.
   *
   * @returns whether a branch was made; a refusal has changed nothing but finished the microsecond
   */
  give(input: WorldInput): Result<boolean, RequestError> {
    const { cursor, engine } = this;
    this.finishMicrosecond();
    const kept = cursor.isLookingBack ? cursor.moment.inputs : cursor.branch.inputs.length;
    // A longer run could be saved and not be opened again.
    const tooMany = beyond('tooManyActions', 'inputs', kept + 1);
    if (tooMany !== null) return fail(tooMany);
    const branch = cursor.isLookingBack ? this.fork() : cursor.branch;
    const timed = { atUs: this.nowUs, input };
    this.sink.isOn = true;
    this.inHand = timed;
    let given: Result<null, RequestError>;
    try {
      given = engine.giveInput(cursor.world, input);
    } catch (thrown) {
      return ok(this.crashInstead(thrown));
    }
    this.inHand = null;
    if (!given.ok) return given;
    const branched = branch !== cursor.branch;
    if (branched) this.enter(branch, cursor.moment);
    cursor.noteInput(timed);
    this.finishMicrosecond();
    return ok(branched);
  }

  /**
   * Leaves this branch before anything was done at `atUs`; on the new one only `inputs` are given from then on. Stands
   * somewhere before that moment: the caller then seeks.
   */
  leaveAt(atUs: number, inputs: readonly TimedInput[]): void {
    const earlier = this.branch.inputs.filter((input) => input.atUs < atUs);
    this.goBack((moment) => moment.nowUs <= atUs && moment.inputs <= earlier.length);
    this.enter({ ...this.fork(), inputs: [...earlier, ...inputs] }, this.cursor.moment);
  }

  /**
   * Gives up what is in store: on every branch that which has not happened yet, and what this one would repeat from here
   * on. The latter is history, and stays where it was: only the way on leaves it.
   */
  dropPlans(): void {
    this.finishMicrosecond();
    for (const { inputs, head } of this.branches)
      inputs.length = Math.min(inputs.length, head.inputs);
    const { moment } = this.cursor;
    if (moment.inputs < this.branch.inputs.length) this.enter(this.fork(), moment);
  }

  /** Stands at the start of another branch's memory; the caller then seeks. False: no such branch. */
  switchTo(id: number): boolean {
    const branch = this.branches.find((one) => one.id === id);
    if (branch === undefined) return false;
    const { newest } = branch.checkpoints;
    const copy = this.restore(newest);
    if (branch !== this.branch) this.branch.checkpoints.rest();
    this.cursor.jump(branch, copy, newest.moment);
    return true;
  }

  /** Console answers that were not shown on this branch before. */
  takeReplies(): readonly NumberedReply[] {
    if (this.sink.replies.length === 0) return [];
    const { branch } = this;
    const fresh = this.sink.replies.filter(({ seq }) => seq >= branch.repliesShown);
    this.sink.replies = [];
    for (const { seq } of fresh) branch.repliesShown = seq + 1;
    return fresh;
  }

  /** Handles what is left of this microsecond: actions and links speak of whole ones. */
  finishMicrosecond(): void {
    const { nowUs } = this;
    for (let crashes = -1; crashes < this.crashes;) {
      crashes = this.crashes;
      if (this.advance(nowUs, EVENTS_PER_US_MAX)) return;
    }
    assert(false, 'a microsecond ends');
  }

  /** The input that was just given has failed. @returns whether a branch was made */
  private crashInstead(thrown: unknown): boolean {
    const { branch, nowUs } = this;
    this.crash(thrown, 0);
    this.inHand = null;
    this.advance(nowUs, EVENTS_PER_US_MAX);
    return branch !== this.branch;
  }

  /**
   * A process's code has thrown, and may have left anything half done: goes back to right before, where an input
   * ends that process. A failure that comes again all the same is the host's to report.
   *
   * @param stored inputs of the branch that it replaces if it was an input that failed
   */
  private crash(thrown: unknown, stored: number): void {
    const { cursor, engine, sink } = this;
    const failure = engine.failureIn(cursor.world, thrown);
    if (failure === null) throw thrown;
    const { events, inputs } = cursor.moment;
    const place = { nowUs: failure.atUs, events: events + (failure.handled ?? 0), inputs };
    const crash = crashInput(failure, thrown, place.events);
    if (isCrashedAgain(cursor.branch.inputs[inputs - 1], failure, place.events)) throw thrown;
    this.crashes++;
    const { replies } = sink;
    sink.events = [];
    sink.isOn = true;
    this.goBack((moment) => moment.events <= place.events && moment.inputs <= inputs);
    cursor.catchUp(place);
    sink.replies = replies.filter(({ seq }) => seq < cursor.world.replySeq);
    const { head } = cursor.branch;
    // A replay that fails where none did before leaves what followed as it was.
    if (place.events < head.events || inputs < head.inputs) this.enter(this.fork(), cursor.moment);
    const replaced = failure.handled === null ? stored : 0;
    this.branch.inputs.splice(inputs, replaced, crash);
  }

  private fork(): Branch {
    const { branch, moment, world } = this.cursor;
    return {
      id: must(this.branches[this.branches.length - 1], 'there is a first branch').id + 1,
      parent: branch.id,
      forkedAtUs: moment.nowUs,
      inputs: branch.inputs.slice(0, moment.inputs),
      head: moment,
      checkpoints: branch.checkpoints.upTo(moment),
      trace: branch.trace.forkBefore(world.traceSeq),
      clients: branch.clients.forkIn(Math.floor(moment.nowUs / 1_000_000)),
      repliesShown: world.replySeq,
    };
  }

  private enter(branch: Branch, moment: Moment): void {
    this.branches.push(branch);
    this.branch.checkpoints.rest();
    this.cursor.jump(branch, this.cursor.world, moment);
  }
}
