/** Statements about a run at one step of a figure. */
import { isTrue } from '../../../src/analysis/runs/claims/evaluateClaim.ts';
import type { Claim } from '../../../src/model/protocol/claims/Claim.ts';
import type { RunFacts } from '../../../src/model/protocol/claims/RunFacts.ts';
import type { SentinelView } from '../../../src/model/protocol/sentinel/SentinelView.ts';
import type { TraceKind } from '../../../src/model/protocol/Trace.ts';

export type Fact = (facts: RunFacts) => boolean;
type Metric = Extract<Claim, { metric: unknown }>['metric'];

const indexOf = ({ summary }: RunFacts, name: string) =>
  summary.nodes.findIndex((one) => one.name === name);

export const holds =
  (claim: Claim): Fact =>
  (facts) =>
    isTrue(claim, facts);
export const not =
  (fact: Fact): Fact =>
  (facts) =>
    !fact(facts);
export const metric = (name: Metric, atLeast: number, atMost = atLeast): Fact =>
  holds({ metric: name, atLeast, atMost });
export const happened = (event: TraceKind, node?: string): Fact =>
  holds({ event, ...(node && { node }) });
export const count =
  (event: TraceKind, times: number): Fact =>
  ({ events }) =>
    events.filter(({ kind }) => kind === event).length === times;
export const replied =
  (node: string, text: string): Fact =>
  (facts) => {
    const last = facts.replies.at(-1);
    return last?.node === indexOf(facts, node) && last.text.includes(text);
  };

/** Exactly these running nodes act as the master of the first shard. */
export const masters =
  (...names: string[]): Fact =>
  ({ summary: { ownership, nodes } }) => {
    const running = ownership[0]?.claimants.filter(({ refusal }) => refusal !== 'down');
    return running?.map(({ node }) => nodes[node]?.name).join() === names.join();
  };
export const shards =
  (wanted: number, nodesEach = 1): Fact =>
  ({ summary }) =>
    summary.shards.length === wanted &&
    summary.shards.every(({ nodes }) => nodes.length === nodesEach);

/** The node has these values of the typed keys, in its memory or on its disk. */
export const stores =
  (node: string, values: string, where: 'value' | 'saved' = 'value'): Fact =>
  (facts) => {
    const typed = facts.summary.typed?.nodes.find((one) => one.node === indexOf(facts, node));
    return (typed?.keys ?? []).flatMap((key) => key[where] ?? []).join(' ') === values;
  };

export const sentinels =
  (wanted: number, matches: (view: SentinelView) => boolean = () => true): Fact =>
  ({ summary }) =>
    summary.sentinels.filter((view) => view.isRunning && matches(view)).length === wanted;

/** Exactly one node is overloaded, and every other one uses little of its CPU. */
export const oneOverloaded: Fact = ({ summary: { load } }) =>
  load.nodes.filter(({ isOverloaded }) => isOverloaded).length === 1 &&
  load.nodes.every(({ isOverloaded, cpuShare }) => isOverloaded || cpuShare < 0.15);
