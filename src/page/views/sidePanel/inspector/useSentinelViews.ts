import type { SentinelView } from '../../../../model/protocol/sentinel/SentinelView.ts';
import { useRun } from '../../../store/session/context.ts';

const NONE: readonly SentinelView[] = [];

/** Returns a Sentinel's view of each of its masters. */
export function useSentinelViews(node: number): readonly SentinelView[] {
  const all = useRun((run) => run.summary?.sentinels) ?? NONE;
  return all.filter((view) => view.node === node);
}
