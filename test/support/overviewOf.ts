/** Puts a simulated run into the page's stores, and reads what the Overview would show of it. */
import { translatorFor } from '../../src/text/i18n/translate.ts';
import type { RunSummary } from '../../src/model/protocol/Summary.ts';
import type { WorldInput } from '../../src/model/protocol/WorldInput.ts';
import type { NodeFacts } from '../../src/page/store/nodeFacts.ts';
import { applyTrace } from '../../src/page/store/trace.ts';
import {
  episodeOf,
  readTimeline,
  type TimelineData,
  type TimelineOptions,
} from '../../src/page/views/timeline/readTimeline.ts';
import { AUTOMATIC, type TimelineChoice } from '../../src/page/views/timeline/camera.ts';
import { phaseRows, type PhaseRow } from '../../src/page/views/timeline/failover/phaseRows.ts';
import { situationIn } from './headlineOf.ts';
import type { ObservedRun } from './observedRun.ts';
import { namesOf } from '../../src/page/store/nodeNames.ts';
import { workspace } from './workspace.ts';
import { newVisitId } from '../../src/page/store/visits.ts';

/** @returns the arguments of the Overview's `read…` functions */
export function openOnPage(run: ObservedRun): readonly [RunSummary, readonly NodeFacts[]] {
  const { world, summary, sink } = run;
  workspace.session.setState({ summary, setup: world.shared.setup, visitId: newVisitId() });
  applyTrace(workspace.session, sink.events, true, 0);
  return [summary, situationIn(run).nodes as readonly NodeFacts[]];
}

/** A timeline's tracks, with the phases that its details list. */
export type ShownTimeline = TimelineData & { readonly phases: readonly PhaseRow[] };

export function timelineOf(
  run: ObservedRun,
  choice: TimelineChoice = AUTOMATIC,
  more: Partial<TimelineOptions> = {},
): ShownTimeline {
  const [summary] = openOnPage(run);
  const options = { t: translatorFor('en'), choice, isNarrow: false, cursorUs: summary.nowUs };
  const timeline = readTimeline(workspace.session, summary, { ...options, ...more });
  if (timeline === null) throw new Error('no run is open');
  const episode = episodeOf(summary, timeline.episode);
  const phases = episode
    ? phaseRows(workspace, options.t, episode, summary.nowUs, namesOf(workspace.session)).slice(
        0,
        episode.phases.length,
      )
    : [];
  return { ...timeline, phases };
}

export function restart(node: number): WorldInput {
  return { type: 'node.restart', node, files: 'kept' };
}

/** A partition between some nodes and all others of six. */
export function partition(from: readonly number[], cutsClients = false): WorldInput {
  const to = [0, 1, 2, 3, 4, 5].filter((node) => !from.includes(node));
  return { type: 'link.cut', from, to, ways: 'both', clients: cutsClients };
}
