import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import type { TraceKind } from '../../../../model/protocol/Trace.ts';
import { finish, Sandbox } from '../../Sandbox.ts';
import type { Meter, ProbedRun } from './Meter.ts';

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
 * Views that still differ after this time and four node timeouts never converge. That covers a second
 * election, and the minute for which a forgotten node is banned.
 */
const PATIENCE_US = 70 * SECOND_US;

/** Measures the time from the last input until the nodes have the same view of the cluster for good. */
export function convergenceMeter({ sandbox, plan, script }: ProbedRun): Meter {
  const agreement = new Agreement(sandbox);
  return {
    sample: () => agreement.sample(),
    endWindow() {
      // An input at the very end of the window is a repair, and not part of the measured time.
      const inputUs = script.findLast(({ atUs }) => atUs < sandbox.nowUs)?.atUs ?? plan.faultUs;
      const sinceUs = agreement.sinceUs ?? awaitAgreement(sandbox, PATIENCE_US + 4 * plan.noticeUs);
      return { convergenceS: Math.max(0, sinceUs - inputUs) / SECOND_US };
    },
  };
}

/** Clients can be served long before the views agree, so a copy continues without any further input. */
function awaitAgreement({ engine, world }: Sandbox, limitUs: number): number {
  const copy = Sandbox.ofWorld(engine, world);
  const agreement = new Agreement(copy);
  const hasAgreed = (): boolean => {
    agreement.sample();
    return agreement.sinceUs !== null;
  };
  finish(copy.runUntil(hasAgreed, SECOND_US, limitUs));
  return agreement.sinceUs ?? Infinity;
}

class Agreement {
  /** Since when the views have been the same, or null if they differ. */
  sinceUs: number | null;
  private readonly sandbox: Sandbox;
  private traceSeq: number;

  constructor(sandbox: Sandbox) {
    const { engine, world } = sandbox;
    this.sandbox = sandbox;
    this.traceSeq = world.traceSeq;
    this.sinceUs = engine.observers.haveSameView(world) ? world.nowUs : null;
  }

  sample(): void {
    const { engine, world } = this.sandbox;
    if (this.sinceUs !== null && this.traceSeq === world.traceSeq) return;
    const events = this.sandbox.eventsFrom(this.traceSeq);
    const changedUs = events.findLast(({ kind }) => VIEW_CHANGES.has(kind))?.atUs;
    this.traceSeq = world.traceSeq;
    this.sinceUs = engine.observers.haveSameView(world)
      ? (changedUs ?? this.sinceUs ?? world.nowUs)
      : null;
  }
}
