/**
 * Looks ahead: a copy of the world runs on, with what the branch has in store for it, until the things that somebody
 * waits for have happened. The run itself stays where it is, and the page learns nothing of it but what it asked for.
 */
import { fail, ok } from '../base/Result.ts';
import type { Claim } from '../protocol/claims/Claim.ts';
import { readClaim } from '../formats/lessons/readClaim.ts';
import { couldBe, isLike, isTrue, needsSummary } from '../analysis/claims/evaluateClaim.ts';
import { RUN_US_MAX } from '../protocol/limits.ts';
import type { Ahead, ConsoleReply } from '../protocol/messages.ts';
import type { TraceEvent } from '../protocol/Trace.ts';
import type { TracePast } from '../protocol/TracePast.ts';
import { Checker } from '../formats/validation/Checker.ts';
import { Cursor } from './Cursor.ts';
import type { HostContext, Reply } from './HostContext.ts';
import type { Engine, HistorySink } from '../engine/Engine.ts';
import { EVENTS_PER_LOOK } from './Job.ts';
import type { Run } from './Run.ts';
import type { Session } from './Session.ts';
import { foldAlike } from './trace/foldAlike.ts';

const SLICE_MS = 8;
/** Conditions of which no event tells are looked at as often as this. */
const LOOK_US = 50_000;

export function lookAhead(
  session: Session,
  context: HostContext,
  payload: unknown,
  reply: Reply<'run.ahead'>,
): void {
  const check = new Checker();
  const given = check.record(payload, 'payload');
  const claims = check.list(given['waits'], 'waits', 0, 32).flatMap((one) => {
    const claim = readClaim(one);
    if (typeof claim !== 'string') return claim;
    check.refuse('badClaim', `Nothing can wait for this: ${claim}.`, { why: claim });
    return [];
  });
  const withinUs = check.whole(given['withinUs'], 'withinUs', 0, RUN_US_MAX);
  if (check.error !== null) return reply(fail(check.error));
  workOn(context, new Scout(context.engine, session.run, claims, withinUs), reply);
}

function workOn(context: HostContext, scout: Scout, reply: Reply<'run.ahead'>): void {
  const { port } = context;
  const sliceEndMs = port.nowMs() + SLICE_MS;
  try {
    while (!scout.step())
      if (port.nowMs() >= sliceEndMs) return port.schedule(0, () => workOn(context, scout, reply));
    reply(ok(scout.report()));
  } catch (thrown) {
    // The open run is none the worse for it.
    const claim = thrown instanceof Error ? thrown.message : String(thrown);
    reply(fail({ code: 'tryFailed', text: `This cannot be foreseen: ${claim}.` }));
  }
}

class Scout {
  private readonly cursor: Cursor;
  private readonly sink: HistorySink = { events: [], isOn: true, replies: [] };
  private readonly past: TracePast;
  private readonly engine: Engine;
  private readonly run: Run;
  private readonly claims: readonly Claim[];
  private readonly endUs: number;
  private readonly startUs: number;
  private readonly startSeq: number;
  private readonly replies: ConsoleReply[] = [];
  private readonly foundUs: number[] = [];
  /** The event after which the wait in hand began. */
  private fromSeq: number;
  private fromReply = 0;
  /** Events before it were looked at. */
  private seenSeq: number;
  /** Those among them that may be what the wait in hand counts. */
  private candidates = 0;
  private lookedUs = -Infinity;

  constructor(engine: Engine, run: Run, claims: readonly Claim[], withinUs: number) {
    this.engine = engine;
    this.run = run;
    this.claims = claims;
    const { world, moment, branch } = run.cursor;
    const copy = engine.copyWorld(world, this.sink);
    const ahead = {
      ...branch,
      inputs: branch.inputs.slice(),
      head: moment,
      trace: branch.trace.forkBefore(world.traceSeq),
      clients: branch.clients.forkIn(Math.floor(moment.nowUs / 1_000_000)),
    };
    this.past = ahead.trace.past();
    this.cursor = new Cursor(engine, this.sink, ahead, copy);
    this.cursor.jump(ahead, copy, moment);
    this.startUs = moment.nowUs;
    this.endUs = Math.min(RUN_US_MAX, moment.nowUs + withinUs);
    this.startSeq = this.fromSeq = this.seenSeq = world.traceSeq;
  }

  /** One event more. @returns whether everything has been found, or the time is up */
  step(): boolean {
    const { cursor, sink } = this;
    const claim = this.claims[this.foundUs.length];
    if (claim === undefined && this.claims.length > 0) return true;
    const seq = cursor.world.traceSeq;
    const isOver = cursor.advance(this.endUs, claim === undefined ? EVENTS_PER_LOOK : 1);
    const isTold = cursor.world.traceSeq > seq || sink.replies.length > 0;
    for (const { reply } of sink.replies) this.replies.push(reply);
    sink.replies = [];
    if (claim !== undefined && this.isDue(claim, isTold) && this.holds(claim)) this.note();
    return isOver || (claim !== undefined && this.foundUs.length === this.claims.length);
  }

  /** Events tell themselves; for the rest the world is looked at now and then. */
  private isDue(claim: Claim, isTold: boolean): boolean {
    if (!needsSummary(claim)) return isTold;
    const { nowUs } = this.cursor.world;
    if (nowUs - this.lookedUs < LOOK_US) return false;
    this.lookedUs = nowUs;
    return true;
  }

  private holds(claim: Claim): boolean {
    const isSingle = 'event' in claim && claim.times === undefined;
    const fresh = this.eventsFrom(this.seenSeq);
    this.seenSeq = this.cursor.world.traceSeq;
    // A summary takes longer than a thousand events: most waits need nothing of it but the names.
    if ('event' in claim) {
      const found = fresh.filter((event) => couldBe(event, claim)).length;
      this.candidates += found;
      if (found === 0 || this.candidates < (claim.times ?? 1)) return false;
    }
    const events = isSingle ? fresh : this.eventsFrom(this.fromSeq);
    const { setup } = this.run;
    const replies = this.replies.slice(this.fromReply);
    if ('reply' in claim && !replies.some(({ text }) => text.includes(claim.like))) return false;
    const facts = { setup, summary: this.summarize(), sinceUs: this.startUs, events, replies };
    if (isSingle) return events.some((event) => isLike(event, claim, facts));
    return isTrue(claim, facts);
  }

  /** It has happened: the next one is waited for from here on. */
  private note(): void {
    const { cursor } = this;
    this.finishMicrosecond();
    this.foundUs.push(cursor.world.nowUs);
    this.fromSeq = this.seenSeq = cursor.world.traceSeq;
    this.fromReply = this.replies.length;
    this.candidates = 0;
    this.lookedUs = -Infinity;
  }

  /** The page goes to whole microseconds. */
  private finishMicrosecond(): void {
    const { cursor } = this;
    while (!cursor.advance(cursor.world.nowUs, EVENTS_PER_LOOK));
  }

  private summarize(): Ahead['summary'] {
    return this.engine.look.summarize(this.cursor.world, this.past);
  }

  private eventsFrom(seq: number): readonly TraceEvent[] {
    return this.cursor.branch.trace.between(seq, this.cursor.world.traceSeq);
  }

  report(): Ahead {
    const { foundUs, replies } = this;
    const { nowUs, traceSeq } = this.cursor.world;
    const { inputs, trace } = this.cursor.branch;
    const events = trace.isLarge
      ? foldAlike(trace, this.startSeq, traceSeq)
      : this.eventsFrom(this.startSeq);
    return { foundUs, nowUs, summary: this.summarize(), events, replies, inputs };
  }
}
