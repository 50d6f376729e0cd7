/** Builds a `TimelineModel` from the trace list, and keeps it up to date. */
import { bidiIsolate } from '../../../../model/base/bidiIsolate.ts';
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import { appendTrace } from '../../../charts/timeline/appendTrace.ts';
import { createTimelineModel, roleValue } from '../../../charts/timeline/TimelineModel.ts';
import type { TimelineModel } from '../../../charts/timeline/TimelineModel.ts';
import type { NodeSummary, RunSummary } from '../../../../model/protocol/Summary.ts';
import { topologyOf } from '../../../../model/formats/setup/countSetup.ts';
import { selectionStore } from '../../../store/selection.ts';
import { traceStore } from '../../../store/trace.ts';
import type { TimedInput } from '../../../../model/protocol/WorldInput.ts';
import type { RunSession } from '../../../store/session/session.ts';

/** Selects the rows of a large cluster: those of one node's shard, or those of the listed nodes. */
type Focus = number | readonly number[] | null;

/**
 * A timeline model that is updated as trace events arrive. In a large cluster, it has per-node rows
 * only for the shard of the selected node.
 */
export class FollowedModel {
  readonly #session: RunSession;
  #model: TimelineModel | null = null;
  #builtFor = '';
  /**
   * Number of trace events fed to the model, including those that the trace list has since dropped.
   */
  #fed = 0;

  constructor(session: RunSession) {
    this.#session = session;
  }

  /** Returns the up-to-date model, or null until a run is open. */
  read(focus: Focus): TimelineModel | null {
    const { summary } = this.#session.state;
    const { list, epoch } = traceStore.get(this.#session);
    if (summary === null) return null;
    const { nodes, shards } = summary;
    const laned = lanedNodes(summary, focus)?.join();
    // A node that started separately joins the shard of its master.
    const placed = [
      summary.slots !== undefined,
      ...nodes.map(({ originalShard, name }) => `${originalShard} ${name}`),
    ];
    const wanted = [epoch, nodes.length, shards.length, placed, laned].join('/');
    const known = list.dropped + list.events.length;
    if (this.#model === null || wanted !== this.#builtFor || known < this.#fed) {
      this.#model = emptyModel(this.#session, summary, focus);
      this.#builtFor = wanted;
      this.#fed = list.dropped;
    }
    // The timeline model keeps the effects of old events that have been dropped from the trace
    // list, because the nodes' current roles depend on those events.
    if (known > this.#fed)
      appendTrace(this.#model, list.events, Math.max(0, this.#fed - list.dropped));
    this.#fed = known;
    return this.#model;
  }

  get stamp(): string {
    return `${this.#builtFor}/${this.#fed}`;
  }
}

/** Creates a timeline model with a row (lane) for each node of a run, and no events. */
export function emptyModel(
  session: RunSession,
  summary: RunSummary,
  focus: Focus = selectionStore.get(session).node,
): TimelineModel {
  const { setup } = session.state;
  const empty = createTimelineModel(
    summary,
    setup !== null && topologyOf(setup).start === 'strangers',
    lanedNodes(summary, focus),
  );
  beginJoined(empty, summary.nodes, session.inputs);
  return empty;
}

/**
 * Returns the nodes that get a timeline row (lane). In a large cluster these are the nodes of the
 * selected node's shard. Otherwise it returns undefined, which means all nodes.
 */
function lanedNodes({ nodes, shards }: RunSummary, focus: Focus): readonly number[] | undefined {
  if (!isLargeCluster(nodes.length)) return undefined;
  if (typeof focus === 'object' && focus !== null) return focus;
  const card = nodes[focus ?? -1];
  return card === undefined ? [] : (shards[card.originalShard]?.nodes ?? [card.index]);
}

/**
 * For each node that was added during the run, starts its timeline row at the time when it was
 * added.
 */
function beginJoined(
  { lanes, isCluster }: TimelineModel,
  nodes: readonly NodeSummary[],
  inputs: readonly TimedInput[],
): void {
  for (const { atUs, input } of inputs) {
    if (input.type !== 'process.add') continue;
    const joined = nodes.find(({ name }) => name === bidiIsolate(input.process.name));
    const lane = lanes.find(({ node }) => node === joined?.index);
    lane?.role.beginAt(atUs);
    if (lane === undefined || !isCluster) continue;
    // A new node of a cluster is a master without slots until it gets CLUSTER REPLICATE.
    lane.ownRole = roleValue(lane.shard, true);
    lane.role.open(atUs, lane.ownRole, -1);
  }
}
