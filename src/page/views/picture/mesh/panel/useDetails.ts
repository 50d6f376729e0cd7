import { useEffect, useState } from 'react';
import type { Capture, CaptureQuery } from '../../../../../model/protocol/Capture.ts';
import { historyKeyOf } from '../../../../store/run.ts';
import { useRun, useSession } from '../../../../store/session/context.ts';

/** Records a period for the mesh's panel, again after every change of the history. Returns null until it is recorded. */
export function useDetails(query: CaptureQuery): Capture | null {
  const session = useSession();
  const json = JSON.stringify(query);
  const key = `${useRun(historyKeyOf)} ${json}`;
  const [held, setHeld] = useState<{ key: string; capture: Capture | null } | null>(null);
  useEffect(() => {
    let isWanted = true;
    const load = async (): Promise<void> => {
      const answer = await session.ask('messages.capture', JSON.parse(json) as CaptureQuery);
      if (isWanted && answer.ok) setHeld({ key, capture: answer.value });
    };
    void load();
    return () => void (isWanted = false);
  }, [session, key, json]);
  return held?.key === key ? held.capture : null;
}
