import { useMemo } from 'react';
import type { LargeCluster } from '../../charts/large/groupLargeCluster.ts';
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import type { EventSum } from '../../charts/history/EventSums.ts';
import { useT, type T } from '../shared/language/useT.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { traceStore } from '../../store/trace.ts';
import { largeClusterNow } from '../shared/largeCluster/largeClusterNow.ts';
import { describeGroup } from '../shared/largeCluster/describeGroup.ts';
import { actionsLabel, sumText } from './largeEventText.ts';
import { eventText, faultLabel } from '../shared/labels/eventText.ts';
import { hasNamedShards } from '../shared/labels/shardNamer.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useRun, useSession } from '../../store/session/context.ts';

export interface RunWords {
  readonly nameOf: (node: number) => string;
  readonly textOf: (event: TraceEvent) => string;
  /**
   * Describes a row of a large cluster's event list that aggregates similar events, starting with
   * this event.
   */
  readonly sumOf: (event: TraceEvent, sum: EventSum) => string;
  /** Names a fault in a few words, given the sequence number of its event. */
  readonly faultLabel: (seq: number) => string;
}

/** Returns event formatters for the current run and language, memoized until either changes. */
export function useRunWords(): RunWords {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const letters = useRun(({ summary }) =>
    summary !== null && hasNamedShards(summary)
      ? summary.shards.map((one) => one.letter).join('\n')
      : null,
  );
  const nodes = useRun((run) => run.summary?.nodes.length ?? 0);
  const cluster = useRun(() => (isLargeCluster(nodes) ? largeClusterNow(session) : null));
  return useMemo(() => {
    const letterList = letters?.split('\n');
    const letterOf = letterList ? (shard: number): string => letterList[shard] ?? '–' : null;
    const describeMany =
      cluster && ((group: readonly number[]) => describeGroup(t, cluster, group));
    const sentenceOf = (event: TraceEvent): string =>
      eventText(session, event, nameOf, letterOf, t, describeMany ?? undefined);
    const actionsOf = cluster && actionLabels(session, t, cluster);
    return {
      nameOf,
      textOf: (event) => withSimilarEvents(sentenceOf(event), event, t),
      sumOf: (event, sum) =>
        cluster === null ? '' : sumText(t, cluster, event, sum, sentenceOf(event)),
      faultLabel: (seq) => {
        const event = traceStore.get(session).list.bySeq(seq);
        return event === undefined
          ? ''
          : actionsOf?.(event) || faultLabel(session, event, nameOf, t);
      },
    };
  }, [session, nameOf, letters, cluster, t]);
}

function withSimilarEvents(sentence: string, { alike = [] }: TraceEvent, t: T): string {
  return alike.length === 0
    ? sentence
    : t('timeline.sumSimilar', { sentence, count: alike.length });
}

/**
 * Returns a function that formats fault labels and caches them. A label is read for every status
 * summary and may summarize hundreds of events. It is rebuilt only if more faults are injected at the
 * same simulated time.
 */
function actionLabels(
  session: RunSession,
  t: T,
  cluster: LargeCluster,
): (fault: TraceEvent) => string {
  const known = new WeakMap<TraceEvent, { readonly end: number; readonly label: string }>();
  return (fault) => {
    const { list } = traceStore.get(session);
    const end = list.firstIndexAt(fault.atUs + 1);
    const kept = known.get(fault);
    const label = kept?.end === end ? kept.label : actionsLabel(t, cluster, list, fault);
    known.set(fault, { end, label });
    return label;
  };
}
