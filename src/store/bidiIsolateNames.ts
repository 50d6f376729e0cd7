import { isolate } from '../base/bidiIsolate.ts';
import type { NodeSummary, RunSummary } from '../protocol/Summary.ts';

/**
 * Makes node names safe to display (see `isolate`). Names from links and files are arbitrary text,
 * and must not change the direction or layout of the surrounding text.
 */
export function isolateNames(summary: RunSummary): RunSummary {
  const isFit = ({ name }: NodeSummary): boolean => isolate(name) === name;
  if (summary.nodes.every(isFit)) return summary;
  return {
    ...summary,
    nodes: summary.nodes.map((card) => ({ ...card, name: isolate(card.name) })),
  };
}
