/** Finds a node's place in a chain of replicas, which no failover changes. */
import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import type { TraceList } from '../../../store/trace.ts';
import type { CardsMoment } from './CardsMoment.ts';

/** The search goes back to the start of the run, and every summary asks the same question. */
const known = new WeakMap<TraceList, Map<string, number>>();

/**
 * The replica from which a node replicates. Otherwise, it is the node's source before the first failover
 * of its shard, which may have promoted that source or dissolved the chain. It is -1 if there is neither.
 */
export function chainSourceOf(moment: CardsMoment, node: number): number {
  const source = moment.sourceOf(node);
  const failovers = failoversOf(moment.summary).filter(
    ({ master }) => moment.shardOf(master) === moment.shardOf(node),
  );
  const hasWon = failovers.some(({ winner }) => winner === source);
  if (source >= 0 && moment.sourceOf(source) >= 0 && !hasWon) return source;
  const [first] = failovers;
  return first === undefined ? -1 : sourceBefore(moment.run.trace, node, first.faultAtUs);
}

function sourceBefore(trace: TraceList, node: number, atUs: number): number {
  const answers = known.get(trace) ?? new Map<string, number>();
  known.set(trace, answers);
  const key = `${node} ${atUs}`;
  if (!answers.has(key)) {
    const earlier = trace.events.slice(0, trace.firstIndexAt(atUs));
    const attempt = earlier.findLast((one) => one.kind === 'repl.connecting' && one.node === node);
    answers.set(key, Number(attempt?.facts['master'] ?? -1));
  }
  return answers.get(key) ?? -1;
}
