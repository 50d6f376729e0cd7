import { useEffect, useState } from 'react';
import type { InspectAnswer, InspectTopic } from '../../../../model/protocol/Inspection.ts';
import type { RequestError } from '../../../../model/protocol/messages.ts';
import { pollRun } from '../../../store/pollRun.ts';
import { useSession } from '../../../store/session/context.ts';

export interface Inspected {
  readonly answer: InspectAnswer | null;
  readonly error: RequestError | null;
}

const PERIOD_MS = 500;
/**
 * The number of keys that lengthens the polling interval by `PERIOD_MS`. A node with many keys is
 * polled less often, because finding streams and big keys requires a scan of every key.
 */
const KEYS_PER_PERIOD = 100_000;
const NOTHING: Inspected = { answer: null, error: null };

/**
 * Polls a node's inspector data twice a second while the run changes. An unchanged response does
 * not cause a render.
 */
export function useInspect(node: number, topic: InspectTopic): Inspected {
  const session = useSession();
  const key = `${node} ${topic}`;
  const [state, setState] = useState({ key, inspected: NOTHING });
  useEffect(() => {
    return pollRun(
      session,
      () => session.ask('inspect.node', { node, topic }),
      (answer) => {
        const inspected = answer.ok
          ? { answer: answer.value, error: null }
          : { answer: null, error: answer.error };
        setState((previous) => keepEqual(previous, { key, inspected }));
        const keys = inspected.answer?.topKeys?.count ?? inspected.answer?.streams?.keyCount ?? 0;
        return PERIOD_MS * (1 + keys / KEYS_PER_PERIOD);
      },
    );
  }, [session, key, node, topic]);
  // Never show the previous node's answer under this node's name, even briefly.
  return state.key === key ? state.inspected : NOTHING;
}

function keepEqual<T>(previous: T, next: T): T {
  return JSON.stringify(previous) === JSON.stringify(next) ? previous : next;
}
