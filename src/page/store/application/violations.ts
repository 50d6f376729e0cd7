/** The violation that the headline, the list of requests and the editor show. */
import { realTimeSegment, type SlowSegment } from '../../../content/lessons/slowSegments.ts';
import {
  CALLER,
  type ApplicationSummary,
  type Violation,
} from '../../../model/protocol/Application.ts';
import { playFrom, useSlowMotion } from '../time/slowMotion.ts';
import type { RunSession } from '../session/session.ts';
import { createRunStore } from '../session/scoped.ts';
import { useRun, useScopedStore } from '../session/context.ts';

interface ViolationChoice {
  readonly index: number;
  /** A replay rewinds to before the violation, so it keeps the report from its start. */
  readonly replay: {
    readonly segment: SlowSegment;
    readonly report: ApplicationSummary | undefined;
  } | null;
}

interface ShownViolation {
  readonly violation: Violation | undefined;
  readonly index: number;
  /** The number of violations whose requests are known, and the number of all violations. */
  readonly listed: number;
  readonly count: number;
  readonly isReplayed: boolean;
}

/** A replay begins this long before the first request, and ends this long after the last. */
const MARGIN_US = 1_000_000;

const choiceStore = createRunStore<ViolationChoice>(() => ({ index: 0, replay: null }));

export function useViolation(): ShownViolation {
  const { index: wanted, replay } = useScopedStore(choiceStore);
  const held = useSlowMotion(({ segments }) =>
    segments[0] === replay?.segment ? replay?.report : undefined,
  );
  const violations = useRun(({ summary }) => (held ?? summary?.application)?.violations) ?? [];
  const count = useRun(({ summary }) => (held ?? summary?.application)?.violationCount ?? 0);
  const index = Math.min(wanted, violations.length - 1);
  return {
    violation: violations[index],
    index,
    listed: violations.length,
    count,
    isReplayed: held !== undefined,
  };
}

export function chooseViolation(session: RunSession, index: number): void {
  choiceStore.set(session, { index });
}

/** Skips the wait between the last step of the instances and the final check. */
export function replayViolation(
  session: RunSession,
  { fromUs, atUs, isFinal, requests }: Violation,
): Promise<void> {
  const startUs = Math.max(0, fromUs - MARGIN_US);
  const steps = requests.flatMap((one) => (one.number === CALLER.finalCheck ? [] : one.steps));
  const lastUs = isFinal ? Math.max(fromUs, ...steps.map((step) => step.atUs)) : atUs;
  const segment = realTimeSegment(startUs, lastUs + MARGIN_US);
  const skipped = lastUs < atUs ? [{ ...segment, untilUs: atUs + MARGIN_US, seconds: 0 }] : [];
  choiceStore.set(session, { replay: { segment, report: session.state.summary?.application } });
  return playFrom(session.workspace, startUs, [segment, ...skipped]);
}
