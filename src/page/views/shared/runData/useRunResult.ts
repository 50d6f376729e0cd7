import { useEffect, useState } from 'react';
import type { RunResult } from '../../../../model/protocol/RunResult.ts';
import { firstRevealedFaultUs } from '../../../store/headline/sharedOpening.ts';
import { newBackgroundLink } from '../../../store/link/backgroundHost.ts';
import { canRunWhatIfs } from '../../../store/link/requestWhatIfs.ts';
import { historyKeyOf } from '../../../store/run.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/**
 * Simulates the open run to its end in a worker of its own, which ends with the component.
 *
 * @returns undefined until then, and null if the run has no fault, is an exercise or is too large
 */
export function useRunResult(): RunResult | null | undefined {
  const session = useSession();
  const key = useRun(historyKeyOf);
  const [known, setKnown] = useState<{ key: string; result: RunResult | null }>();
  useEffect(() => {
    const run = session.state;
    const { setup } = run;
    const isWanted = firstRevealedFaultUs(run) !== null && canRunWhatIfs(session);
    const link = isWanted ? newBackgroundLink(() => {}) : null;
    const asked = setup && link?.ask('run.result', { setup, inputs: session.inputs, atUs: 0 });
    let isStale = false;
    void Promise.resolve(asked).then((answer) => {
      link?.close();
      if (!isStale) setKnown({ key, result: answer?.ok ? answer.value : null });
    });
    return () => {
      isStale = true;
      link?.close();
    };
  }, [session, key]);
  return known?.key === key ? known.result : undefined;
}
