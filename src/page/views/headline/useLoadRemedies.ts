import { useEffect, useState } from 'react';
import { loadCause } from '../../../analysis/runs/headline/loadCause.ts';
import type { LoadRemedy } from '../../../model/protocol/LoadRemedy.ts';
import { requestLoadRemedies } from '../../store/headline/requestLoadRemedies.ts';
import { historyKeyOf, type RunState } from '../../store/run.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useRun, useSession } from '../../store/session/context.ts';

/** No test starts while the user is still dragging a slider. */
const DEBOUNCE_MS = 300;
/** The servers' measurements need this long to show the effect of an input. */
const SETTLING_US = 2_500_000;

/** Identifies the problem and the inputs that led to it. It is empty if there is nothing to test. */
function problemKeyOf(session: RunSession, run: RunState): string {
  const problem = run.summary?.load.problems[0];
  const { nowUs, seeking } = run.transport;
  if (problem === undefined || run.isLive || seeking) return '';
  const inputs = session.inputs;
  const last = inputs.findLastIndex(({ atUs }) => atUs <= nowUs);
  if (nowUs - (inputs[last]?.atUs ?? -Infinity) < SETTLING_US) return '';
  return [historyKeyOf(run), last, problem.kind, loadCause(problem)].join();
}

/** Returns the remedies for the workload's present problem, once they have been tested. */
export function useLoadRemedies(): readonly LoadRemedy[] {
  const session = useSession();
  const key = useRun((run) => problemKeyOf(session, run));
  const [tested, setTested] = useState({ key: '', remedies: [] as readonly LoadRemedy[] });
  useEffect(() => {
    if (key === '') return undefined;
    const tests = new AbortController();
    const timer = setTimeout(() => {
      void requestLoadRemedies(session, tests.signal).then((remedies) => {
        if (remedies !== null) setTested({ key, remedies });
      });
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      tests.abort();
    };
  }, [session, key]);
  return tested.key === key ? tested.remedies : [];
}
