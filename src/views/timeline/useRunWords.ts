import { useMemo } from 'react';
import type { LargeCluster } from '../../charts/large/groupLargeCluster.ts';
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import type { EventSum } from '../../charts/history/EventSums.ts';
import { useT, type T } from '../../i18n/useT.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import { traceStore } from '../../store/trace.ts';
import { largeClusterNow } from '../large/largeClusterNow.ts';
import { describeGroup } from '../large/describeGroup.ts';
import { actionsLabel, sumText } from './largeEventText.ts';
import type { TimelineWords } from './drawTimeline.ts';
import { eventText, faultLabel } from '../labels/eventText.ts';

export interface RunWords {
  readonly nameOf: (node: number) => string;
  readonly textOf: (event: TraceEvent) => string;
  /**
   * Describes a row of a large cluster's event list that aggregates similar events, starting with
   * this event.
   */
  readonly sumOf: (event: TraceEvent, sum: EventSum) => string;
  readonly drawn: TimelineWords;
}

/** Returns event formatters for the current run and language, memoized until either changes. */
export function useRunWords(): RunWords {
  const t = useT();
  const nameOf = useNameOf();
  const letters = useRun((run) => run.summary?.shards.map((one) => one.letter).join('\n') ?? '');
  const nodes = useRun((run) => run.summary?.nodes.length ?? 0);
  const sentinels = useRun((run) => run.summary?.nodes.filter(isSentinel).length ?? 0);
  const cluster = useRun(() => (isLargeCluster(nodes) ? largeClusterNow() : null));
  return useMemo(() => {
    const letterList = letters.split('\n');
    const letterOf = (shard: number): string => letterList[shard] ?? '–';
    const bySeq = (seq: number): TraceEvent | undefined => traceStore.getState().list.bySeq(seq);
    const describeMany =
      cluster && ((group: readonly number[]) => describeGroup(t, cluster, group));
    const sentenceOf = (event: TraceEvent): string =>
      eventText(event, nameOf, letterOf, t, describeMany ?? undefined);
    const actionsOf = cluster && actionLabels(t, cluster);
    return {
      nameOf,
      textOf: (event) => withSimilarEvents(sentenceOf(event), event, t),
      sumOf: (event, sum) =>
        cluster === null ? '' : sumText(t, cluster, event, sum, sentenceOf(event)),
      drawn: {
        t,
        deathBy: (seq) => {
          const kind = bySeq(seq)?.kind;
          if (kind === 'node.exited') return t('stage.state_exited');
          return t(kind === 'node.crashed' ? 'timeline.laneCrashed' : 'timeline.laneKilled');
        },
        paused: t('timeline.lanePaused'),
        powerCut: t('timeline.lanePowerCut'),
        removed: t('timeline.roleRemoved'),
        clients: t('timeline.clients'),
        others: Math.max(1, nodes - sentinels - 1),
        sentinels,
        leads: t('timeline.leads'),
        timerOf: (seq) => t('timeline.timer', { ms: String(bySeq(seq)?.facts['delayMs'] ?? 0) }),
        faultLabel: (seq) => {
          const event = bySeq(seq);
          return event === undefined ? '' : (actionsOf?.(event) ?? faultLabel(event, nameOf, t));
        },
      },
    };
  }, [nameOf, letters, nodes, sentinels, cluster, t]);
}

function withSimilarEvents(sentence: string, { alike = [] }: TraceEvent, t: T): string {
  return alike.length === 0
    ? sentence
    : t('timeline.sumSimilar', { sentence, count: alike.length });
}

/**
 * Returns a function that formats fault labels and caches them. A label is drawn on every animation
 * frame and may summarize hundreds of events. It is rebuilt only if more faults are injected at the
 * same simulated time.
 */
function actionLabels(t: T, cluster: LargeCluster): (fault: TraceEvent) => string {
  const known = new WeakMap<TraceEvent, { readonly end: number; readonly label: string }>();
  return (fault) => {
    const { list } = traceStore.getState();
    const end = list.firstIndexAt(fault.atUs + 1);
    const kept = known.get(fault);
    const label = kept?.end === end ? kept.label : actionsLabel(t, cluster, list, fault);
    known.set(fault, { end, label });
    return label;
  };
}
