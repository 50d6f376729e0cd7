import { useEffect, useState } from 'react';
import type { Requests } from '../../../../model/protocol/messages.ts';
import { pollRun } from '../../../store/pollRun.ts';
import { useSession } from '../../../store/session/context.ts';

type QueryName = 'inspect.keys' | 'inspect.slotReport' | 'inspect.distribution' | 'terminal.files';

const PAUSE_MS_MIN = 500;
const PAUSE_MS_MAX = 2_000;
/** The pause after a query, as a multiple of its duration, so that a slow query does not slow the run. */
const PAUSE_FACTOR = 10;

/**
 * Sends a query to the simulation, and repeats it when the run has changed. Returns the latest
 * answer, which belongs to the previous payload until the new one has been answered.
 */
export function useRunQuery<Name extends QueryName>(
  name: Name,
  payload: Requests[Name][0],
): Requests[Name][1] | undefined {
  const session = useSession();
  const [answer, setAnswer] = useState<Requests[Name][1]>();
  const json = JSON.stringify(payload);
  useEffect(() => {
    let startMs = 0;
    return pollRun(
      session,
      () => {
        startMs = performance.now();
        return session.ask(name, JSON.parse(json) as Requests[Name][0]);
      },
      (result) => {
        if (result.ok) setAnswer(result.value);
        const pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_FACTOR * (performance.now() - startMs));
        return Math.max(PAUSE_MS_MIN, pauseMs);
      },
    );
  }, [session, name, json]);
  return answer;
}
