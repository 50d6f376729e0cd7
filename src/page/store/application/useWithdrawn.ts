/** Notices a violation that `check` reported earlier in the played run, and no longer reports. */
import type { Violation } from '../../../model/protocol/Application.ts';
import type { RunSession } from '../session/session.ts';
import { createRunStore } from '../session/scoped.ts';
import { useRun, useScopedStore, useSession } from '../session/context.ts';

interface Reported {
  readonly violation: Violation;
  readonly seenUs: number;
  readonly history: string;
}

const reportedStore = createRunStore<Reported | null>(() => null, noteViolations);

/** Identifies the run's program, and its inputs before a time. Branches with the same past agree. */
function identifyHistory(session: RunSession, untilUs: number): string {
  const inputs = session.inputs.filter(
    ({ atUs, input }) => atUs < untilUs || input.type === 'workload.set',
  );
  return JSON.stringify(inputs);
}

function noteViolations(session: RunSession): void {
  session.subscribe(({ summary }, previous) => {
    const violation = summary?.application?.violations.find(({ isFinal }) => !isFinal);
    if (!summary || !violation || summary === previous.summary) return;
    reportedStore.set(session, {
      violation,
      seenUs: summary.nowUs,
      history: identifyHistory(session, summary.nowUs),
    });
  });
}

export function useWithdrawn(): Violation | undefined {
  const session = useSession();
  const isOpen = useRun(
    ({ summary }) =>
      summary?.application?.violationCount === 0 && summary.application.verdict !== 'failed',
  );
  const reported = useScopedStore(reportedStore, (state) => (isOpen ? state : null));
  return useRun(({ summary }) =>
    reported &&
    (summary?.nowUs ?? 0) > reported.seenUs &&
    identifyHistory(session, reported.seenUs) === reported.history
      ? reported.violation
      : undefined,
  );
}
