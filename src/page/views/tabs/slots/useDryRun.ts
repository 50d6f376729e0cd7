import { useEffect, useState } from 'react';
import type { DryRunResult } from '../../../../model/protocol/messages.ts';
import { historyKeyOf } from '../../../store/run.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** Debounce delay, so that no dry run starts while the user is still selecting. */
const DEBOUNCE_MS = 250;

/**
 * Returns the dry-run result of a `redis-cli --cluster` command: null while it is being computed,
 * or `unknown` if it cannot be determined.
 *
 * @param line the arguments joined by spaces, or empty for no query
 * @param stamp the result is recomputed when this value changes, and also after each new input to
 *   the run
 */
export function useDryRun(line: string, stamp = ''): DryRunResult | 'unknown' | null {
  const session = useSession();
  const historyKey = useRun(historyKeyOf);
  const key = `${line}|${stamp}|${historyKey}`;
  const [known, setKnown] = useState<{ key: string; answer: DryRunResult | 'unknown' } | null>(
    null,
  );
  useEffect(() => {
    if (line === '') return undefined;
    let isWanted = true;
    const timer = setTimeout(() => {
      void session.ask('operator.dryRun', { node: 0, argv: line.split(' ') }).then((answer) => {
        if (isWanted) setKnown({ key, answer: answer.ok ? answer.value : 'unknown' });
      });
    }, DEBOUNCE_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [session, key, line]);
  return known?.key === key ? known.answer : null;
}
