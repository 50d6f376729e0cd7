/** The one `TimelineModel` of the page, kept in step with the trace list by feeding it what is new. */
import { isolate } from '../../base/isolate.ts';
import { isCrowd } from '../../charts/crowd/isCrowd.ts';
import { appendTrace } from '../../charts/timeline/appendTrace.ts';
import { createTimelineModel } from '../../charts/timeline/TimelineModel.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import type { NodeCard, RunSummary } from '../../protocol/Summary.ts';
import { topologyOf } from '../../formats/setup/countSetup.ts';
import { inputsOfBranch, runStore } from '../../store/run.ts';
import { selectionStore } from '../../store/selection.ts';
import { futureStore } from '../../store/time/future.ts';
import { traceStore } from '../../store/trace.ts';

let model: TimelineModel | null = null;
let builtFor = '';
/** Events of the list that the model has, those since forgotten included. */
let fed = 0;

/** Null until a run is open. */
export function traceModel(): TimelineModel | null {
  const { summary, generation } = runStore.getState();
  const { list, epoch } = traceStore.getState();
  if (summary === null) return null;
  const wanted = `${generation}/${epoch}/${summary.nodes.length}/${summary.shards.length}/${lanedNodes(summary)?.[0]}`;
  const known = list.dropped + list.events.length;
  if (model === null || wanted !== builtFor || known < fed) {
    model = emptyModel(summary);
    builtFor = wanted;
    fed = list.dropped;
  }
  // Events that the list has forgotten stay in the lanes: who is master now was decided long ago.
  if (known > fed) appendTrace(model, list.events, Math.max(0, fed - list.dropped));
  fed = known;
  return model;
}

/** Lanes for the nodes of the open run, before any event. */
export function emptyModel(summary: RunSummary): TimelineModel {
  const { setup } = runStore.getState();
  const empty = createTimelineModel(
    summary,
    setup !== null && topologyOf(setup).start === 'strangers',
    lanedNodes(summary),
  );
  beginJoined(empty, summary.nodes);
  return empty;
}

/** Of a crowd only the chosen node's shard has lanes; undefined = every node has one. */
function lanedNodes({ nodes, shards }: RunSummary): readonly number[] | undefined {
  if (!isCrowd(nodes.length)) return undefined;
  const card = nodes[selectionStore.getState().node ?? -1];
  return card === undefined ? [] : (shards[card.shard]?.nodes ?? [card.index]);
}

/** Nodes that joined have no past before that. */
function beginJoined({ lanes }: TimelineModel, nodes: readonly NodeCard[]): void {
  for (const { atUs, input } of inputsOfBranch()) {
    if (input.type !== 'process.add') continue;
    const joined = nodes.find(({ name }) => name === isolate(input.process.name));
    lanes.find(({ node }) => node === joined?.index)?.role.beginAt(atUs);
  }
}

/** Differs whenever the model does, or the future that is drawn behind it. */
export function traceStamp(): string {
  return `${builtFor}/${fed}/${futureStore.getState().changes}`;
}
