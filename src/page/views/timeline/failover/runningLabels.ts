/**
 * The labels of an ongoing outage change with every summary. Like the headline, they are written
 * directly to the DOM, so that both show the same figure and the rows do not render again.
 */
import { useLayoutEffect, type RefObject } from 'react';
import { outagesOf } from '../../../../analysis/runs/outcome.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import { setText } from '../../../ui/setText.ts';
import { outageLabels, unnamedLabels } from '../../shared/labels/serviceWords.ts';
import type { LaneRow, LaneSpan } from './laneRows.ts';
import { isOutageOf } from '../../../../model/protocol/failover/outages.ts';
import { useSession } from '../../../store/session/context.ts';

/** Replaces the digits of the running labels, so that a row is unchanged while only time passes. */
export function withStableLabels(row: LaneRow): LaneRow {
  const spans = row.spans.map((span): LaneSpan => {
    if (span.ongoing === undefined) return span;
    const labels = span.labels.map((label) => label.replaceAll(/\d/g, '0'));
    return { ...span, labels, isMasked: true };
  });
  return { ...row, spans };
}

/** Returns a span's labels, with the figures of this summary in place of any replaced digits. */
export function labelsAt(t: T, span: LaneSpan, summary: RunSummary | null): readonly string[] {
  const { ongoing, isMasked, labels } = span;
  if (ongoing === undefined || isMasked !== true || summary === null) return labels;
  const { shards, brief, instance = 0, isNamed } = ongoing;
  const outages = outagesOf(summary).filter(
    (one) => !one.isOver && shards.includes(one.shard) && isOutageOf(instance, one),
  );
  if (outages.length === 0) return [t('failover.failing')];
  return (isNamed ? unnamedLabels : outageLabels)(t, outages, brief);
}

/** @param bar the element that has one child for each label */
export function useRunningLabels(bar: RefObject<HTMLElement | null>, span: LaneSpan): void {
  const session = useSession();
  const t = useT();
  useLayoutEffect(() => {
    const element = bar.current;
    if (span.isMasked !== true || element === null) return undefined;
    const write = (): void => {
      const labels = labelsAt(t, span, session.state.summary);
      element.setAttribute('data-tip', labels[0] ?? '');
      for (const [at, child] of [...element.children].entries())
        setText(child, labels[at] ?? labels.at(-1) ?? '');
    };
    write();
    return session.subscribe(({ summary }, previous) => {
      if (summary !== previous.summary) write();
    });
  }, [session, bar, span, t]);
}
