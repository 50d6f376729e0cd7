import { useEffect, useState } from 'react';
import type { Requests } from '../../../protocol/messages.ts';
import { askHost } from '../../../store/link/link.ts';
import { runStore } from '../../../store/run.ts';

type QueryName = 'inspect.keys' | 'inspect.slotReport' | 'inspect.distribution';

const PAUSE_MS_MIN = 200;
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
  const [answer, setAnswer] = useState<Requests[Name][1]>();
  const json = JSON.stringify(payload);
  useEffect(() => {
    let isWanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let answeredFor: unknown;
    const poll = async (): Promise<void> => {
      const startMs = performance.now();
      const { summary } = runStore.getState();
      if (summary !== answeredFor) {
        const result = await askHost(name, JSON.parse(json) as Requests[Name][0]);
        if (!isWanted) return;
        if (result.ok) {
          answeredFor = summary;
          setAnswer(result.value);
        }
      }
      const pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_FACTOR * (performance.now() - startMs));
      timer = setTimeout(() => void poll(), Math.max(PAUSE_MS_MIN, pauseMs));
    };
    void poll();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [name, json]);
  return answer;
}
