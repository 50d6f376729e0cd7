/** Puts a paused run into the page's stores, with the messages that the worker would send. */
import { PreviousOwners } from '../../src/page/charts/slots/PreviousOwners.ts';
import { fillFrame, marks, nodeData, summarize } from '../../src/simulator/engine/index.ts';
import { readFrame } from '../../src/model/protocol/Frame.ts';
import { applyClientSeconds } from '../../src/page/store/clientSeconds.ts';
import { applyTrace, traceStore } from '../../src/page/store/trace.ts';
import type { RunAtMoment } from '../../src/page/views/picture/cards/CardsMoment.ts';
import type { RecordedRun } from './evidence/RecordedRun.ts';
import type { RunSession } from '../../src/page/store/session/session.ts';
import { newVisitId } from '../../src/page/store/visits.ts';

/** @param followed a node of the shard that the page follows */
export function openPage(
  session: RunSession,
  { world, events, setup, inputs }: RecordedRun,
  followed = 0,
): RunAtMoment {
  const plain = summarize(world, events);
  const summary = {
    ...plain,
    marks: marks(world, events, { writesOf: followed }, plain),
    nodeData: nodeData(world, followed),
  };
  const branches = [
    {
      id: session.state.transport.branch,
      parent: -1,
      forkedAtUs: 0,
      headUs: world.nowUs,
      inputs: [...inputs],
    },
  ];
  session.setState({ summary, setup, branches, visitId: newVisitId() });
  applyTrace(session, events, true, 0);
  applyClientSeconds(session, { seconds: [], reset: true });
  const wants = { beliefs: true, slots: false, packets: true, seenBy: -1 };
  const clock = { headUs: world.nowUs, pace: 1, behind: false, playing: false };
  const previous = new PreviousOwners();
  previous.readUntil(events, world.nowUs);
  return {
    setup,
    summary,
    frame: readFrame(fillFrame(world, wants, clock, (bytes) => new ArrayBuffer(bytes))),
    trace: traceStore.get(session).list,
    previousOwners: previous.owners,
    withheld: 'nothing',
    hidesCause: false,
  };
}
