import { useEffect, useState } from 'react';
import { must } from '../../../../model/base/assert.ts';
import type { CaptureQuery } from '../../../../model/protocol/Capture.ts';
import { isSentinel } from '../../../../model/protocol/deployment.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import { selectionStore } from '../../../store/selection.ts';
import { listPeriods, type MessagePeriod } from './periods.ts';
import { latestSummary } from '../../shared/runData/latestSummary.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

/** A run with more data nodes than this is shown one shard at a time. */
const LANES_MAX = 15;

export interface PeriodChoice {
  readonly periods: readonly MessagePeriod[];
  readonly period: MessagePeriod;
  /** The node whose shard is shown, or null if all nodes are shown. */
  readonly node: number | null;
  readonly query: CaptureQuery;
  readonly choosePeriod: (key: string) => void;
  readonly chooseNode: (node: number) => void;
}

/** Chooses what to capture. The default is the latest failover, in the shard of its master. */
export function usePeriod(summary: RunSummary): PeriodChoice {
  const session = useSession();
  const [key, setKey] = useState('');
  const [chosen, chooseNode] = useState<number | null>(null);
  useEffect(
    () =>
      selectionStore.subscribe(session, ({ node }, before) => {
        if (node !== before.node) chooseNode(node);
      }),
    [session],
  );
  const periods = listPeriods(summary);
  const period =
    periods.find((one) => one.key === key) ??
    must(periods.at(-1), 'the recent past is always listed');
  const node = hasManyLanes(summary)
    ? (chosen ?? period.master ?? selectionStore.get(session).node ?? 0)
    : null;
  const nodes = node === null ? [] : shardNodes(summary, node);
  const choosePeriod = (next: string): void => {
    setKey(next);
    chooseNode(null);
  };
  return {
    periods,
    period,
    node,
    query: { fromUs: period.fromUs, toUs: period.toUs, nodes },
    choosePeriod,
    chooseNode,
  };
}

/** Returns the nodes to capture for a phase that begins at this time: all, or those of its failover's shard. */
export function shownNodes(session: RunSession, startUs: number): readonly number[] {
  const { summary: atCursor } = session.state;
  const summary = atCursor && latestSummary(session, atCursor);
  const episode = summary?.episodes.find(({ phases }) =>
    phases.some((one) => one.startUs === startUs),
  );
  return summary && hasManyLanes(summary) ? shardNodes(summary, episode?.master ?? 0) : [];
}

function hasManyLanes({ nodes }: RunSummary): boolean {
  return nodes.filter((card) => !isSentinel(card)).length > LANES_MAX;
}

function shardNodes({ nodes }: RunSummary, node: number): readonly number[] {
  const shard = nodes[node]?.presentShard ?? -1;
  return shard < 0 ? [node] : nodes.flatMap((one) => (one.presentShard === shard ? one.index : []));
}
