import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import type { TraceKind } from '../../../../model/protocol/Trace.ts';
import { finish, Sandbox } from '../../Sandbox.ts';
import type { MetricMeter, ProbedRun } from './MetricMeter.ts';

/** The events with which a node changes its view. They date an agreement more exactly than a sample. */
const VIEW_CHANGES: ReadonlySet<TraceKind> = new Set([
  'node.pfail',
  'node.pfailCleared',
  'node.fail',
  'node.failCleared',
  'node.handshakeDone',
  'node.handshakeExpired',
  'node.forgotten',
  'slots.owned',
  'slots.taken',
] as const);

/**
 * An agreement is final once it has lasted for this time and two node timeouts. Until then, the nodes may
 * still detect a fault, or a replica may be waiting for its election.
 */
const LASTING_US = 3 * SECOND_US;
/**
 * Views that still differ after this time and six node timeouts never converge. That covers a second
 * election, and the minute for which a forgotten node is banned.
 */
const PATIENCE_US = 70 * SECOND_US;

/** Measures the time from the last input until the nodes have the same view of the cluster for good. */
export function convergenceMeter({ sandbox, plan, script }: ProbedRun): MetricMeter {
  const { engine, world } = sandbox;
  const agreement = new Agreement(sandbox, engine.observers.haveSameView(world) ? 0 : Infinity);
  return {
    sample: () => agreement.sample(),
    endWindow() {
      // An input at the very end of the window is a repair, and not part of the measured time.
      const inputUs = script.findLast(({ atUs }) => atUs < world.nowUs)?.atUs ?? plan.faultUs;
      // Clients can be served long before the views agree, so a copy continues without any further input.
      const copy = Sandbox.ofWorld(engine, world);
      const later = new Agreement(copy, agreement.sinceUs);
      const isFinal = (): boolean => {
        later.sample();
        return copy.nowUs - Math.max(later.sinceUs, inputUs) >= LASTING_US + 2 * plan.noticeUs;
      };
      finish(copy.runUntil(isFinal, SECOND_US, PATIENCE_US + 6 * plan.noticeUs));
      return { convergenceS: Math.max(0, later.sinceUs - inputUs) / SECOND_US };
    },
  };
}

class Agreement {
  /** Since when the views have been the same, or Infinity if they differ. */
  sinceUs: number;
  private readonly sandbox: Sandbox;
  private traceSeq: number;

  constructor(sandbox: Sandbox, sinceUs: number) {
    this.sandbox = sandbox;
    this.sinceUs = sinceUs;
    this.traceSeq = sandbox.world.traceSeq;
  }

  sample(): void {
    const { engine, world } = this.sandbox;
    if (this.sinceUs < Infinity && this.traceSeq === world.traceSeq) return;
    const events = this.sandbox.eventsFrom(this.traceSeq);
    const changedUs = events.findLast(({ kind }) => VIEW_CHANGES.has(kind))?.atUs;
    this.traceSeq = world.traceSeq;
    this.sinceUs = engine.observers.haveSameView(world)
      ? (changedUs ?? Math.min(this.sinceUs, world.nowUs))
      : Infinity;
  }
}
