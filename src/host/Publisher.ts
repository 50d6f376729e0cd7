/**
 * Sends the page everything that it gets without asking: frames, summary, trace, transport, branches, console answers.
 *
 * Everything is told only when it changed, and no oftener than it is good for: a frame at most every
 * animation frame, a summary ten times a second; where they are dear, more seldom (`Cadence`).
 */
import type {
  ConsoleReply,
  EventName,
  TransportState,
  ViewWants,
  WallEvents,
} from '../protocol/messages.ts';
import type { NodeCard, RunSummary } from '../protocol/Summary.ts';
import type { TracePast } from '../protocol/TracePast.ts';
import { branchCard } from './Branch.ts';
import { Cadence } from './Cadence.ts';
import type { ClientLog } from './ClientLog.ts';
import type { Engine, NumberedReply } from '../engine/Engine.ts';
import type { HostPort } from './HostPort.ts';
import type { FramePool } from './FramePool.ts';
import type { PublishedRun } from './PublishedRun.ts';
import { TraceFeed } from './trace/TraceFeed.ts';
import type { TraceLog } from './TraceLog.ts';
import { readFrame } from '../protocol/Frame.ts';
import { readLagMoment, type LagMoment } from '../protocol/LagMoment.ts';
import { LookFailure } from './guardLook.ts';

const FRAME_MS = 15;
const SUMMARY_MS = 100;
/** That of a large run is dear for the page too, and its figures are read more slowly. */
const LARGE_SUMMARY_MS = 250;
const CLOCK_MS = 50;

export const NOTHING_WANTED: ViewWants = {
  beliefs: false,
  slots: false,
  seenBy: -1,
  packets: false,
};

export class Publisher {
  wants = NOTHING_WANTED;
  readonly pool: FramePool;
  private readonly port: Pick<HostPort, 'post' | 'nowMs'>;
  private readonly engine: Engine;
  private readonly run: PublishedRun;
  /** The shown branch's events, as far as summaries have read them. */
  private past: { readonly log: TraceLog; readonly read: TracePast } | null = null;
  private readonly frames = new Cadence();
  private readonly summaries = new Cadence();
  private feed: TraceFeed | null = null;
  private wasPlaying = false;
  private sentCards: readonly NodeCard[] = [];
  private sentBranch = -1;
  private sentSecond = 0;
  private isClockDue = false;
  private clockMs = -Infinity;
  private sentTransport = '';
  private sentNowUs = -1;
  private sentHeadUs = -1;
  private sentBranches = '';
  private passedLag: { readonly branch: number; readonly moment: LagMoment }[] = [];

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

  /** The world has moved, or is to be shown otherwise. */
  noteChange(): void {
    this.frames.isWanted = true;
    this.summaries.isWanted = true;
  }

  /** A page that asks to play or pause gets the transport, also when nothing has changed by it. */
  noteAsked(): void {
    this.sentTransport = '';
  }

  /** Notes the lag at a moment of which the page gets no frame. */
  sampleLag(transport: TransportState): void {
    const { world } = this.run.cursor;
    // A playing clock asks for the cheaper reading of a large cluster.
    const clock = { ...transport, playing: true };
    try {
      const buffer = this.engine.look.fillFrame(
        world,
        NOTHING_WANTED,
        clock,
        (bytes) => new ArrayBuffer(bytes),
      );
      this.passedLag.push({ branch: this.run.branch.id, moment: readLagMoment(readFrame(buffer)) });
    } catch (thrown) {
      // `guardLook` has reported it, and the seek must go on.
      if (!(thrown instanceof LookFailure)) throw thrown;
    }
  }

  /** Tells what is due. */
  publish(nowMs: number, transport: TransportState): void {
    this.publishHistory(nowMs, transport.playing || transport.seeking);
    for (const reply of joinOutput(this.run.takeReplies())) this.post('console.reply', reply);
    // The frame of a run that stands still is read more closely.
    if (this.wasPlaying && !transport.playing) this.frames.isWanted = true;
    this.wasPlaying = transport.playing;
    this.publishTransport(nowMs, transport);
    this.publishBranches();
    // Those of a small run cost nothing worth measuring.
    const clock = (): number => (this.run.branch.trace.isLarge ? this.port.nowMs() : nowMs);
    const isSummaryDue = nowMs >= this.summaryDueMs;
    try {
      if (nowMs >= this.frameDueMs) this.sendFrame(clock, transport);
    } finally {
      // An observer that throws in every frame must not stop the summaries too.
      if (isSummaryDue) this.publishSummary(clock, transport);
    }
  }

  private get frameDueMs(): number {
    return this.pool.hasRoom ? this.frames.dueMs : Infinity;
  }

  /** A summary waits for a frame of the same moment, if one is coming, because the page reads the two together. */
  private get summaryDueMs(): number {
    const { frameDueMs, summaries } = this;
    return frameDueMs === Infinity ? summaries.dueMs : Math.max(summaries.dueMs, frameDueMs);
  }

  /** Ms until something postponed may be told; Infinity when there is nothing. */
  waitMs(nowMs: number): number {
    const trace = this.feed?.dueMs ?? Infinity;
    const clock = this.isClockDue ? this.clockMs + CLOCK_MS : Infinity;
    return Math.max(1, Math.min(this.frameDueMs, trace, this.summaryDueMs, clock) - nowMs);
  }

  summarize(): RunSummary {
    const { trace } = this.run.branch;
    if (this.past?.log !== trace) this.past = { log: trace, read: trace.past() };
    return this.engine.look.summarize(this.run.cursor.world, this.past.read, this.wants.streamsOf);
  }

  private publishSummary(clock: () => number, { playing, behind }: TransportState): void {
    const { isLarge } = this.run.branch.trace;
    this.summaries.noteBegun(clock(), isLarge && playing ? LARGE_SUMMARY_MS : SUMMARY_MS);
    const summary = this.summarize();
    const isKnown = isLarge && areSame(summary.nodes, this.sentCards);
    this.sentCards = summary.nodes;
    this.post(
      'summary',
      isKnown ? { ...summary, nodes: [], shards: [], hasSameCards: true } : summary,
    );
    this.summaries.noteDone(clock(), behind);
  }

  private sendFrame(clock: () => number, transport: TransportState): void {
    this.frames.noteBegun(clock(), FRAME_MS);
    const { look } = this.engine;
    const take = (byteLength: number): ArrayBuffer => this.pool.take(byteLength);
    const buffer = look.fillFrame(this.run.cursor.world, this.wants, transport, take);
    this.port.post({ kind: 'event', name: 'frame', payload: { buffer } }, [buffer]);
    this.frames.noteDone(clock(), transport.behind);
  }

  /** A change of state at once, a mere step of the clock now and then. */
  private publishTransport(nowMs: number, transport: TransportState): void {
    const { nowUs, headUs, pace: _pace, ...state } = transport;
    const text = JSON.stringify(state);
    const isStateSame = text === this.sentTransport;
    this.isClockDue = nowUs !== this.sentNowUs || headUs !== this.sentHeadUs;
    if (isStateSame && (!this.isClockDue || nowMs - this.clockMs < CLOCK_MS)) return;
    this.isClockDue = false;
    this.clockMs = nowMs;
    [this.sentTransport, this.sentNowUs, this.sentHeadUs] = [text, nowUs, headUs];
    this.post('transport.state', transport);
  }

  private publishBranches(): void {
    const { branches } = this.run;
    const text = branches.map((one) => one.inputs.length).join();
    if (text === this.sentBranches) return;
    this.sentBranches = text;
    this.post('branches', branches.map(branchCard));
  }

  /** Sends what the branch remembers of its past, all of it when another one is shown. */
  private publishHistory(nowMs: number, isMoving: boolean): void {
    const { branch } = this.run;
    const reset = branch.id !== this.sentBranch;
    this.publishLag(reset ? this.sharedUntilUs : null);
    if (reset) [this.sentBranch, this.sentSecond] = [branch.id, 0];
    if (reset || this.feed === null) this.feed = new TraceFeed();
    for (const told of this.feed.take(branch.trace, nowMs, isMoving)) this.post('trace', told);
    if (branch.clients !== undefined) this.publishClients(branch.clients, reset);
  }

  /** Up to which moment this branch is the same as the one that was shown; -1 if it was not forked from it. */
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

  private post<K extends EventName>(name: K, payload: WallEvents[K]): void {
    this.port.post({ kind: 'event', name, payload } as Parameters<HostPort['post']>[0], []);
  }
}

/** Shards follow from them. */
function areSame(cards: readonly NodeCard[], former: readonly NodeCard[]): boolean {
  const fields = Object.keys(cards[0] ?? {}) as (keyof NodeCard)[];
  const isSame = (card: NodeCard, at: number): boolean =>
    fields.every((field) => card[field] === former[at]?.[field]);
  return cards.length === former.length && cards.every(isSame);
}

/** Programs print thousands of short pieces a second: what one printed since the last turn is told at once. */
function joinOutput(replies: readonly NumberedReply[]): readonly ConsoleReply[] {
  const joined: ConsoleReply[] = [];
  for (const { reply } of replies) {
    const last = joined.at(-1);
    const isMore = reply.kind === 'output' && last?.kind === 'output';
    if (isMore && last.console === reply.console)
      joined[joined.length - 1] = { ...last, text: last.text + reply.text };
    else joined.push(reply);
  }
  return joined;
}
