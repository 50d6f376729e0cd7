import { useEffect, useMemo, useState } from 'react';
import { containsSecret } from '../../../../model/formats/containsSecret.ts';
import { WorkerPool } from '../../../store/manyRuns/WorkerPool.ts';
import type { MaskingRule } from '../../../store/maskingRules.ts';

export interface Passwords<Data> {
  /** `asking` means that placeholders would change the run, and that the user has not chosen yet. */
  readonly state: 'none' | 'checking' | 'asking' | 'placeholders' | 'real';
  /** What may be shared. It is null while the state is `checking` or `asking`. */
  readonly shared: Data | null;
  /** Whether the shared data still has a secret, such as a .env file or an exercise's own password. */
  readonly hasSecret: boolean;
  readonly choose: (state: 'placeholders' | 'real') => void;
}

/** Replaces the passwords in data that is about to be shared, unless the user chooses the real ones. */
export function usePasswords<Data>(data: Data | null, rule: MaskingRule<Data>): Passwords<Data> {
  const masked = useMemo(() => (data === null ? null : rule.mask(data)), [data, rule]);
  const [chosen, choose] = useState<'placeholders' | 'real' | null>(null);
  const [checked, setChecked] = useState<{ readonly data: Data; readonly isSame: boolean }>();
  useEffect(() => {
    if (data === null || masked === null || masked.data === data) return;
    // Reserving every core leaves the pool one worker.
    const pool = new WorkerPool(() => Infinity);
    let isStale = false;
    void rule
      .isSame(data, masked, pool.ask.bind(pool))
      .catch(() => false)
      .then((isSame) => isStale || setChecked({ data, isSame }))
      .finally(() => pool.close());
    return () => {
      isStale = true;
      pool.close();
    };
  }, [data, masked, rule]);
  const found = checked?.data !== data ? 'checking' : checked.isSame ? 'placeholders' : 'asking';
  const state = (masked?.data ?? null) === data ? 'none' : (chosen ?? found);
  const isWhole = state === 'none' || state === 'real';
  const shared = isWhole ? data : state === 'placeholders' ? (masked?.data ?? null) : null;
  const hasSecret = useMemo(() => state === 'real' || containsSecret(shared), [state, shared]);
  return { state, shared, hasSecret, choose };
}
