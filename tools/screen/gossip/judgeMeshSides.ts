/** Checks that the mesh's sides are those of the network, and that it draws no message across a partition. */
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import { readFrame } from '../../../src/model/protocol/Frame.ts';
import { centreOf } from '../../../src/page/charts/cards/Box.ts';
import type { Route } from '../../../src/page/charts/cards/route.ts';
import type { Point } from '../../../src/page/charts/hitTest.ts';
import { isLargeCluster } from '../../../src/page/charts/large/isLargeCluster.ts';
import { TraceList } from '../../../src/page/store/trace.ts';
import { fitWith } from '../../../src/page/views/picture/cards/useFit.ts';
import {
  arrangeMesh,
  geometryOf,
  shapeOf,
} from '../../../src/page/views/picture/mesh/arrangeMesh.ts';
import type { MeshModel } from '../../../src/page/views/picture/mesh/MeshModel.ts';
import {
  NO_FOCUS,
  routineNodes,
  trafficOf,
} from '../../../src/page/views/picture/mesh/MeshSampler.ts';
import { placeMessages } from '../../../src/page/views/picture/mesh/placeMessages.ts';
import { readMesh } from '../../../src/page/views/picture/mesh/readMesh.ts';
import type { ShownMessage } from '../../../src/page/views/picture/mesh/showMessages.ts';
import {
  copyWorld,
  createTraceSink,
  fillFrame,
  giveInput,
  gossipView,
  recordMessages,
  summarize,
  type World,
} from '../../../src/simulator/engine/index.ts';
import type { TraceEvent } from '../../../src/model/protocol/Trace.ts';
import { translatorFor } from '../../../src/text/i18n/translate.ts';
import type { RecordedRun } from '../evidence/RecordedRun.ts';
import { Servers } from '../evidence/Servers.ts';
import { unless, type Judgement } from '../Judgement.ts';

/** The mesh is read this long after the pause, while the news of that period is still on the screen. */
const PERIOD_US = SECOND_US / 2;
/** In em: a laptop, on which the sides are columns, and a phone, on which they are rows. */
const ROOMS = [
  { width: 67, height: 26, smallEm: 0.86 },
  { width: 27, height: 30, smallEm: 0.86 },
];

/** A copy of the run that has no partition gets one at the last moment, so that messages have just passed its line. */
export function judgeMeshOf(run: RecordedRun): readonly Judgement[] {
  const all = [...run.world.processes.keys()];
  if (all.length < 2 || isLargeCluster(all.length)) return [];
  const sink = createTraceSink();
  const world = copyWorld(run.world, sink);
  const toUs = world.nowUs + PERIOD_US;
  const gossip = { use: 'drawing', routineOf: all } as const;
  const recording = recordMessages(world, { fromUs: world.nowUs, toUs, nodes: [], gossip });
  recording.runEvents(toUs, Infinity);
  const capture = recording.finish();
  const read = (): MeshModel | null => readModel(world, [...run.events, ...sink.events]);
  const before = read();
  const half = (rest: number): number[] => all.filter((node) => node % 2 === rest);
  const cut = {
    type: 'link.cut',
    from: half(0),
    to: half(1),
    ways: 'both',
    clients: false,
  } as const;
  const isCutNow = before?.sides.length === 1 && giveInput(world, cut).ok;
  const model = isCutNow ? read() : before;
  if (model === null || model.sides.length < 2) return [];
  const routine = routineNodes(model, NO_FOCUS);
  const drawn = capture.messages.filter(
    ({ news, from }) => news.length > 0 || routine.includes(from),
  );
  const { messages } = trafficOf(
    model,
    { ...capture, messages: drawn, events: [] },
    toUs,
    1,
    NO_FOCUS,
  );
  const servers = new Servers(world);
  return judgeMeshSides(model, messages, (a, b) => servers.drops(a, b) && servers.drops(b, a));
}

function readModel(world: World, events: readonly TraceEvent[]): MeshModel | null {
  const wants = { beliefs: true, slots: false, packets: false, seenBy: -1 };
  const clock = { headUs: world.nowUs, pace: 1, behind: false, playing: false };
  return readMesh({
    setup: world.shared.setup,
    summary: { ...summarize(world, events), gossip: gossipView(world, -1) },
    frame: readFrame(fillFrame(world, wants, clock, (bytes) => new ArrayBuffer(bytes))),
    trace: new TraceList(),
    previousOwners: [],
    withheld: 'nothing',
    hidesCause: false,
  });
}

/** @param areCut whether the network drops the packets between two nodes in both directions */
export function judgeMeshSides(
  model: MeshModel,
  messages: readonly ShownMessage[],
  areCut: (a: number, b: number) => boolean,
): readonly Judgement[] {
  const fit = fitWith(translatorFor('en'));
  const nodes = model.nodes.map(({ node }) => node);
  return ROOMS.flatMap((room) => {
    const arranged = arrangeMesh(model, geometryOf(shapeOf(model), room), [], fit);
    const { dividers, boxes } = arranged.layout;
    const crossesLine = (route: Route): boolean =>
      dividers.some((line) =>
        route.some((point, at) => intersect(line, [route[at - 1] ?? point, point])),
      );
    const centres = boxes.map(centreOf);
    const joined = nodes.flatMap((a, at) =>
      nodes
        .filter(
          (b, other) =>
            other > at && crossesLine([centres[at], centres[other]] as Route) && !areCut(a, b),
        )
        .map((b) => `${a}–${b}`),
    );
    return [
      {
        kind: 'gossip.sides',
        claim: model.sides.map((side) => side.nodes.join()).join(' | '),
        why: unless(joined.length === 0, `packets pass the line between ${joined.join(', ')}`),
      },
      ...placeMessages(messages, model, arranged, [], fit).messages.map(({ message, way }) => ({
        kind: 'gossip.staysOnItsSide',
        claim: `${message.id} (${message.delivery})`,
        why: unless(!crossesLine(way), 'it is drawn across the line of a partition'),
      })),
    ];
  });
}

type Segment = readonly [Point, Point];

function intersect(one: Segment, other: Segment): boolean {
  const straddles = ([from, to]: Segment, points: Segment): boolean =>
    points
      .map(({ x, y }) => (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x))
      .reduce((a, b) => a * b) < 0;
  return straddles(one, other) && straddles(other, one);
}
