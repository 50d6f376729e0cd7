/**
 * Pushes updates to the page: the numbers to draw (`Frame`), the run's status (`RunSummary`), trace
 * events, playback state, history branches and console replies.
 *
 * Each is sent only when it has changed, and is rate-limited: at most one `Frame` per animation
 * frame and ten `RunSummary` updates per second, or fewer when they are expensive to build
 * (`UpdateThrottle`), when the run records no events, or when the user cannot watch it (`RestPeriods`).
 */
import type { EventName, TransportState, HostEvents } from '../../model/protocol/messages.ts';
import type { ViewSubscription } from '../../model/protocol/ViewSubscription.ts';
import type { NodeSummary, RunSummary } from '../../model/protocol/Summary.ts';
import type { TracePast } from '../../model/protocol/TracePast.ts';
import { branchSummary } from './Branch.ts';
import { UpdateThrottle } from './UpdateThrottle.ts';
import type { ClientLog } from './ClientLog.ts';
import type { Engine } from '../../simulator/engine/Engine.ts';
import type { HostPort } from './HostPort.ts';
import type { FramePool } from './FramePool.ts';
import type { PublishedRun } from './PublishedRun.ts';
import { TraceFeed } from './trace/TraceFeed.ts';
import type { TraceLog } from './TraceLog.ts';
import { readFrame } from '../../model/protocol/Frame.ts';
import { readLagSnapshot, type LagSnapshot } from '../../model/protocol/LagSnapshot.ts';
import { ObserverError } from './guardObservers.ts';
import { ReplyQueue } from './ReplyQueue.ts';
import { RestPeriods, STEADY_FRAME_MS } from './RestPeriods.ts';
import { readTypedData } from './readTypedData.ts';
import { TerminalFeed } from './TerminalFeed.ts';

const FRAME_MS = 15;
const SUMMARY_MS = 100;
/**
 * Interval between `RunSummary` updates when the run has many nodes. It is longer than usual,
 * because the UI needs more time to render them and the user needs more time to read them.
 */
const LARGE_SUMMARY_MS = 250;
const CLOCK_MS = 50;

export const EMPTY_SUBSCRIPTION: ViewSubscription = {
  beliefs: false,
  slots: false,
  seenBy: -1,
  packets: false,
};

export class Publisher {
  wants = EMPTY_SUBSCRIPTION;
  readonly pool: FramePool;
  private readonly port: Pick<HostPort, 'post' | 'nowMs'>;
  private readonly engine: Engine;
  private readonly run: PublishedRun;
  /**
   * The current branch's trace log, together with a reader that remembers how far the log has been
   * scanned, so that summaries can be built incrementally.
   */
  private past: { readonly log: TraceLog; readonly read: TracePast } | null = null;
  private readonly frames = new UpdateThrottle();
  private readonly summaries = new UpdateThrottle();
  private readonly replies = new ReplyQueue();
  private readonly terminals = new TerminalFeed();
  private readonly rests = new RestPeriods();
  private feed: TraceFeed | null = null;
  private wasPlaying = false;
  private sentCards: readonly NodeSummary[] = [];
  private sentBranch = -1;
  private sentSecond = 0;
  private isClockDue = false;
  private clockMs = -Infinity;
  private sentTransport = '';
  private sentNowUs = -1;
  private sentHeadUs = -1;
  private sentBranches = '';
  private sentMoments: HostEvents['moments'] | undefined;
  private passedLag: { readonly branch: number; readonly moment: LagSnapshot }[] = [];

  constructor(
    port: Pick<HostPort, 'post' | 'nowMs'>,
    engine: Engine,
    run: PublishedRun,
    pool: FramePool,
  ) {
    this.port = port;
    this.engine = engine;
    this.run = run;
    this.pool = pool;
  }

  /**
   * Marks the UI's `Frame` and `RunSummary` as outdated, so that new ones are sent. Called when the
   * simulation or the data that the UI subscribes to has changed.
   */
  noteChange(): void {
    this.frames.isWanted = true;
    this.summaries.isWanted = true;
  }

  /**
   * Forces the playback state to be resent. A play or pause request always gets an update, even if
   * it changed nothing.
   */
  noteAsked(): void {
    this.sentTransport = '';
  }

  /**
   * Takes a sample for the replication lag chart. This is needed when simulated time passes without
   * UI updates, such as during a seek.
   */
  sampleLag(transport: TransportState): void {
    const { world } = this.run.cursor;
    // Build the frame as if the run were playing, because frames of a large cluster are cheaper to
    // build during playback than when paused.
    const clock = { ...transport, playing: true };
    try {
      const buffer = this.engine.observers.fillFrame(
        world,
        EMPTY_SUBSCRIPTION,
        clock,
        (bytes) => new ArrayBuffer(bytes),
      );
      this.passedLag.push({
        branch: this.run.branch.id,
        moment: readLagSnapshot(readFrame(buffer)),
      });
    } catch (thrown) {
      // Ignore an `ObserverError`: `guardObservers` has already reported it, and the seek must
      // continue.
      if (!(thrown instanceof ObserverError)) throw thrown;
    }
  }

  /** Sends the updates that are due, except for frames and summaries. */
  publishProgress(nowMs: number, transport: TransportState): void {
    this.publishHistory(nowMs, transport.playing || transport.seeking);
    const state = this.stateOf(transport);
    const isUrgent = !transport.playing || state !== this.sentTransport;
    this.publishReplies(nowMs, isUrgent);
    if (!transport.seeking) this.publishTerminals(nowMs, isUrgent);
    // Send a new display frame when playback pauses, because frames are built with more precision
    // for a paused run.
    if (this.wasPlaying && !transport.playing) this.frames.isWanted = true;
    this.wasPlaying = transport.playing;
    this.publishTransport(nowMs, transport, state);
    this.publishBranches();
  }

  /** Sends all updates that are due. */
  publish(nowMs: number, transport: TransportState): void {
    this.publishProgress(nowMs, transport);
    const isSummaryDue = nowMs >= this.summaryDueMs;
    try {
      if (nowMs >= this.frameDueMs) this.sendFrame(transport);
    } finally {
      // Send the run summary even if building the display frame threw, so that a recurring error in
      // frames does not block both kinds of update.
      if (isSummaryDue) this.publishSummary(transport);
    }
  }

  /** Sends everything that has changed, without regard to the rate limits. */
  publishNow(transport: TransportState): void {
    this.noteAsked();
    this.publishProgress(this.port.nowMs(), transport);
    if (this.frames.isWanted) this.sendFrame(transport);
    if (this.summaries.isWanted) this.publishSummary(transport);
  }

  private get clockDueMs(): number {
    return this.clockMs + (this.wants.isSteady && this.wasPlaying ? STEADY_FRAME_MS : CLOCK_MS);
  }

  private get frameDueMs(): number {
    if (this.wants.isOnRequest || !this.pool.hasRoom) return Infinity;
    return Math.max(this.frames.dueMs, this.rests.frameEndMs);
  }

  /**
   * The time at which the next run summary is due. It waits for any pending display frame, because
   * the UI uses the two together.
   */
  private get summaryDueMs(): number {
    if (this.wants.isOnRequest) return Infinity;
    const restEndMs = this.rests.summaryEndMs(this.wants, this.run.branch.trace.nextSeq);
    const dueMs = Math.max(this.summaries.dueMs, restEndMs);
    return this.frameDueMs === Infinity ? dueMs : Math.max(dueMs, this.frameDueMs);
  }

  /** Returns the ms until the next postponed update is due, or Infinity if there is none. */
  waitMs(nowMs: number): number {
    const trace = this.feed?.dueMs ?? Infinity;
    const clock = this.isClockDue ? this.clockDueMs : Infinity;
    return Math.max(
      1,
      Math.min(this.frameDueMs, trace, this.summaryDueMs, clock, this.replies.dueMs) - nowMs,
    );
  }

  summarize(): RunSummary {
    const { trace } = this.run.branch;
    if (this.past?.log !== trace) this.past = { log: trace, read: trace.past() };
    const { observers } = this.engine;
    const { world } = this.run.cursor;
    const { replicasOf, durabilityOf, gossipOf, migrationOf, writesOf = 0 } = this.wants;
    const summary = observers.summarize(world, this.past.read);
    const nodeData = observers.nodeData(world, writesOf, ...(this.wants.alsoWritesOf ?? []));
    return {
      ...summary,
      marks: observers.marks(world, this.past.read, this.wants, summary),
      nodeData,
      ...(replicasOf !== undefined && {
        catchUp: observers.catchUpView(world, this.past.read, replicasOf),
      }),
      ...(gossipOf !== undefined && { gossip: observers.gossipView(world, gossipOf) }),
      ...(summary.slots && { keyColumns: observers.keyColumns(world, summary.slots.ranges) }),
      ...(migrationOf !== undefined && {
        migration: observers.migrationView(world, this.past.read, migrationOf),
      }),
      ...(durabilityOf !== undefined && {
        durability: observers.durabilityView(world, durabilityOf),
      }),
      ...readTypedData(
        this.engine,
        this.run,
        this.wants.typed === true,
        summary.application !== undefined,
      ),
    };
  }

  private publishReplies(nowMs: number, isUrgent: boolean): void {
    this.replies.add(this.run.takeReplies());
    for (const reply of this.replies.take(nowMs, isUrgent)) this.post('console.reply', reply);
  }

  private publishTerminals(nowMs: number, isUrgent: boolean): void {
    if (!isUrgent && nowMs < this.terminals.restEndMs) return;
    const views = this.engine.observers.terminalViews(this.run.cursor.world);
    const updates = this.terminals.take(views, nowMs);
    if (updates !== null) this.post('terminals', updates);
  }

  private publishSummary(transport: TransportState): void {
    const { playing, behind } = transport;
    const { isLarge, nextSeq } = this.run.branch.trace;
    const atMs = this.port.nowMs();
    this.rests.noteSummary(transport, { atMs, wants: this.wants, nextSeq });
    this.summaries.noteBegun(atMs, isLarge && playing ? LARGE_SUMMARY_MS : SUMMARY_MS);
    this.publishMoments();
    const summary = this.summarize();
    const isKnown = isLarge && areSame(summary.nodes, this.sentCards);
    this.sentCards = summary.nodes;
    this.post(
      'summary',
      isKnown ? { ...summary, nodes: [], shards: [], hasSameCards: true } : summary,
    );
    this.summaries.noteDone(this.port.nowMs(), behind);
  }

  private publishMoments(): void {
    const moments = this.run.cursor.listMoments?.();
    if (moments !== undefined && moments !== this.sentMoments) this.post('moments', moments);
    this.sentMoments = moments;
  }

  private sendFrame(transport: TransportState): void {
    this.rests.noteFrame(this.port.nowMs(), transport, this.wants);
    this.frames.noteBegun(this.port.nowMs(), FRAME_MS);
    const { observers } = this.engine;
    const take = (byteLength: number): ArrayBuffer => this.pool.take(byteLength);
    const buffer = observers.fillFrame(this.run.cursor.world, this.wants, transport, take);
    this.port.post({ kind: 'event', name: 'frame', payload: { buffer } }, [buffer]);
    this.frames.noteDone(this.port.nowMs(), transport.behind);
  }

  /**
   * Sends state changes immediately, and throttles updates in which only the clock has advanced.
   */
  private publishTransport(nowMs: number, transport: TransportState, state: string): void {
    const { nowUs, headUs } = transport;
    const isStateSame = state === this.sentTransport;
    this.isClockDue = nowUs !== this.sentNowUs || headUs !== this.sentHeadUs;
    if (isStateSame && (!this.isClockDue || nowMs < this.clockDueMs)) return;
    if (!isStateSame) this.rests.noteAction();
    this.isClockDue = false;
    this.clockMs = nowMs;
    [this.sentTransport, this.sentNowUs, this.sentHeadUs] = [state, nowUs, headUs];
    this.post('transport.state', transport);
  }

  /** Returns a text that changes with each action of the user, but not with the clock. */
  private stateOf({ nowUs: _now, headUs: _head, pace: _pace, ...state }: TransportState): string {
    // With an outdated clock, the page would take a new input for one that is still scheduled.
    return JSON.stringify([state, this.run.branches.map((one) => one.inputs.length)]);
  }

  private publishBranches(): void {
    const { branches, branch } = this.run;
    // A switch also counts as a change, so that the page learns how far the previous branch got.
    const text = `${branch.id}:${branches.map((one) => one.inputs.length).join()}`;
    if (text === this.sentBranches) return;
    this.sentBranches = text;
    this.post('branches', branches.map(branchSummary));
  }

  /** Sends the new part of the branch's history, or all of it after a switch to another branch. */
  private publishHistory(nowMs: number, isMoving: boolean): void {
    const { branch } = this.run;
    const reset = branch.id !== this.sentBranch;
    this.publishLag(reset ? this.sharedUntilUs : null);
    if (reset) [this.sentBranch, this.sentSecond] = [branch.id, 0];
    if (reset || this.feed === null) this.feed = new TraceFeed();
    for (const batch of this.feed.take(branch.trace, nowMs, isMoving)) this.post('trace', batch);
    if (branch.clients !== undefined) this.publishClients(branch.clients, reset);
  }

  /**
   * The time up to which this branch is identical to the previously published branch, or -1 if it
   * is not a child of that branch.
   */
  private get sharedUntilUs(): number {
    const own = this.run.branches.find(({ id }) => id === this.run.branch.id);
    return this.sentBranch >= 0 && own?.parent === this.sentBranch ? own.forkedAtUs : -1;
  }

  private publishLag(validUntilUs: number | null): void {
    if (validUntilUs === null && this.passedLag.length === 0) return;
    const { id } = this.run.branch;
    const moments = this.passedLag.flatMap(({ branch, moment }) => (branch === id ? moment : []));
    this.post('lag.passed', { moments, validUntilUs });
    this.passedLag = [];
  }

  private publishClients(log: ClientLog, reset: boolean): void {
    if (!reset && this.sentSecond === log.nextSecond) return;
    const seconds = log.from(this.sentSecond);
    this.sentSecond = log.nextSecond;
    this.post('clients.seconds', { seconds, reset });
  }

  private post<K extends EventName>(name: K, payload: HostEvents[K]): void {
    this.port.post({ kind: 'event', name, payload } as Parameters<HostPort['post']>[0], []);
  }
}

/**
 * Whether two lists of `NodeSummary` objects are equal. If they are, the `ShardSummary` lists
 * derived from them are equal too.
 */
function areSame(cards: readonly NodeSummary[], previous: readonly NodeSummary[]): boolean {
  const fields = [...Object.keys(cards[0] ?? {}), 'membership'] as (keyof NodeSummary)[];
  const isSame = (card: NodeSummary, at: number): boolean =>
    fields.every((field) => card[field] === previous[at]?.[field]);
  return cards.length === previous.length && cards.every(isSame);
}
