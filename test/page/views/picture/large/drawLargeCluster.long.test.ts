import { beforeAll, expect, test } from 'vitest';
import { layoutLargePartitionLines } from '../../../../../src/page/charts/large/largePartitionLines.ts';
import type { LinkFault } from '../../../../../src/model/protocol/WorldInput.ts';
import { viewOf, WHOLE, zoomAt } from '../../../../../src/page/charts/large/camera.ts';
import { layoutLargeCluster } from '../../../../../src/page/charts/large/largeLayout.ts';
import {
  Belief,
  ElectionPhase,
  ProcessState,
  type FrameView,
} from '../../../../../src/model/protocol/Frame.ts';
import type { LargeScene } from '../../../../../src/page/views/picture/large/LargeScene.ts';
import { DotLayer } from '../../../../../src/page/views/picture/large/DotLayer.ts';
import { drawDots, PALE } from '../../../../../src/page/views/picture/large/drawDots.ts';
import { drawLargeCluster } from '../../../../../src/page/views/picture/large/drawLargeCluster.ts';
import { DrawingLog } from '../../../../support/DrawingLog.ts';
import { FakeLargeCluster } from '../../../../support/FakeLargeCluster.ts';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';

beforeAll(startWords);

const NO_NODES = new Set<number>();
const cluster = (): FakeLargeCluster =>
  new FakeLargeCluster({ masters: 500, replicasPerMaster: 1 }, 3);

function sceneOf(
  { cluster: largeCluster, status, fields }: FakeLargeCluster,
  log: DrawingLog,
): LargeScene {
  return {
    ...log.surface,
    t: translatorFor('en'),
    cluster: largeCluster,
    status,
    layout: viewOf(layoutLargeCluster(largeCluster, 886, 350), WHOLE),
    frame: { nodes: fields } as FrameView,
    hovered: null,
    hoveredFault: null,
    slotsSeen: null,
    selected: NO_NODES,
    lost: NO_NODES,
    seenBy: -1,
    partitionLines: [],
    stroke: null,
  };
}

function drawn(made: FakeLargeCluster, change = (scene: LargeScene) => scene): DrawingLog {
  const log = new DrawingLog(886, 350);
  drawLargeCluster(change(sceneOf(made, log)));
  return log;
}

const namesIn = (log: DrawingLog) => log.of('fillText').map((line) => line.split(' ')[1]);

test('a thousand dots are a few paths, and have no names', () => {
  const log = drawn(cluster());
  expect(log.of('arc')).toHaveLength(1_000);
  expect(log.of('fill').length + log.of('stroke').length).toBeLessThan(10);
  expect(namesIn(log)).toEqual([]);
});

test('the ring of a candidate is no larger than a dot, so that a hundred keep apart', () => {
  const made = cluster().kill(0);
  made.set(500, { election: ElectionPhase.votes });
  const largest = (log: DrawingLog): number =>
    Math.max(...log.of('arc').map((line) => Number(line.split(' ')[3])));
  const smallest = (log: DrawingLog): number =>
    Math.min(...log.of('arc').map((line) => Number(line.split(' ')[3])));

  expect(largest(drawn(made))).toBe(largest(drawn(cluster())));
  expect(smallest(drawn(made))).toBeLessThan(smallest(drawn(cluster())));
});

test('only cached dots that changed are repainted', () => {
  const [made, kept] = [cluster(), new DrawingLog(886, 350)];
  const layer = new DotLayer(() => ({ getContext: () => kept.surface.context }) as never);
  const draw = (): readonly number[] => {
    kept.lines.length = 0;
    layer.draw(sceneOf(made, new DrawingLog(886, 350)), 1);
    return [kept.of('clearRect').length, kept.of('arc').length];
  };
  expect([draw(), draw()]).toEqual([
    [0, 1_000],
    [0, 0],
  ]);
  made.kill(0);
  expect(draw()).toEqual([1, 1]);
  // A candidate's emphasized ring is drawn on top of the cache, so its old dot is only erased.
  made.set(500, { election: ElectionPhase.votes });
  expect(draw()).toEqual([1, 0]);
  made.elect(500);
  expect(draw()).toEqual([2, 1]);
});

test('while one master is down, the masters that still serve are not faded', () => {
  const log = new DrawingLog(886, 350);
  const { context } = log.surface;
  const opacities: number[] = [];
  const spy = new Proxy(context, {
    get: (target, name) =>
      name === 'fill' ? () => opacities.push(target.globalAlpha) : Reflect.get(target, name),
  });
  const scene = sceneOf(cluster().kill(0), log);
  drawDots({ ...scene, context: spy });

  // One path for the masters of each site, and one for the failed master.
  expect(opacities).toEqual([1, 1, 1, PALE]);
});

test('only a master that cannot fail over gets a red cross', () => {
  const isRed = (made: FakeLargeCluster): boolean => {
    const log = new DrawingLog(886, 350);
    drawDots(sceneOf(made, log));
    return log.of('stroke').some((line) => line.includes('in failed'));
  };

  expect(isRed(cluster().kill(0))).toBe(false);
  expect(isRed(cluster().kill(0, 500))).toBe(true);
});

test('nodes of a lost site are unlabelled, but nodes needing manual action (in red), candidates and the selection are labelled', () => {
  const made = cluster();
  made.kill(...made.site(3), made.node('IQ')).set(made.node('PG/1'), { election: 2 });
  const log = drawn(made, (scene) => ({ ...scene, selected: new Set([99]) }));
  expect(namesIn(log)).toEqual(['IQ', 'PG/1', 'CV']);
  expect(log.of('fillRect').map((line) => line.split(' in ')[1])).toEqual([
    'failed',
    'vote',
    'ink',
  ]);
});

test('a name points at its node, since it lies over the next one', () => {
  // This node is far enough from the top edge for a name above it.
  const log = drawn(cluster(), (scene) => ({ ...scene, selected: new Set([299]) }));
  const { x = 0, y = 0 } = sceneOf(cluster(), log).layout.places[299] ?? {};
  const [tipX, tipY = 0] = log.of('moveTo').at(-1)?.split(' ').slice(1).map(Number) ?? [];
  const [, top = 0, , height = 0] = log.of('fillRect')[0]?.split(' ').slice(1).map(Number) ?? [];

  expect(tipX).toBe(x);
  expect(tipY).toBeGreaterThan(top + height);
  expect(tipY).toBeLessThan(y);
});

/** Draws one node at the largest zoom. */
function drawnNear(made: FakeLargeCluster, node: number): DrawingLog {
  const layout = layoutLargeCluster(made.cluster, 886, 350);
  const view = viewOf(layout, zoomAt(layout, WHOLE, { x: 0, y: 0 }, 100));
  const inView = view.places.slice(node, node + 1);
  return drawn(made, (scene) => ({ ...scene, layout: { ...view, inView } }));
}

const coloursIn = (log: DrawingLog, call: string) =>
  log.of(call).map((line) => line.split(' in ')[1]);

test('zoomed in, a master is solid with its name and a crown, and a replica is outlined', () => {
  const [master, replica] = [drawnNear(cluster(), 0), drawnNear(cluster(), 500)];

  expect([namesIn(master), namesIn(replica)]).toEqual([['A'], ['A/1']]);
  expect(coloursIn(master, 'fill')).toEqual(['selected-soft', 'shard-0', 'on-shard']);
  expect(coloursIn(replica, 'fill')).toEqual(['selected-soft']);
  expect(coloursIn(replica, 'stroke')).toContain('shard-0');
});

test.each(['killed', 'powerCut'] as const)(
  'zoomed in, a master that is %s has a round cross, and stays filled until it is replaced',
  (name) => {
    const made = cluster().set(0, { state: ProcessState[name] });

    expect(coloursIn(drawnNear(made, 0), 'fill')).toEqual(['selected-soft', 'shard-0', 'ink']);
    expect(coloursIn(drawnNear(made.elect(500), 0), 'fill')).toEqual(['selected-soft', 'ink']);
  },
);

test('zoomed in, a master that rejects writes has a dark name on its pale disc', () => {
  const made = cluster().set(3, { clusterOk: 0 });

  expect(coloursIn(drawnNear(made, 0), 'fillText')).toEqual(['on-shard']);
  expect(coloursIn(drawnNear(made, 3), 'fillText')).toEqual(['ink']);
});

test('a partition between sites is drawn as a gap', () => {
  const made = cluster();
  const to = [...made.site(1), ...made.site(2)];
  const fault = {
    id: 1,
    kind: 'cut',
    ways: 'both',
    from: made.site(3),
    to,
  } as unknown as LinkFault;
  const log = drawn(made, (scene) => {
    const lines = layoutLargePartitionLines(scene.cluster, scene.layout, fault);
    return { ...scene, partitionLines: lines.map((line) => ({ fault, line })) };
  });

  expect(coloursIn(log, 'fill')).toContain('gap');
  expect(log.of('lineTo').length).toBeGreaterThan(20);
});

test('in one node’s view, failed nodes are up until it marks them FAIL', () => {
  const beliefs = new Uint8Array(1_000_000).fill(Belief.fine);
  beliefs[1] = Belief.fail;
  const log = drawn(cluster().kill(1, 501, 2, 502), (scene) => {
    return { ...scene, seenBy: 0, frame: { ...scene.frame, beliefs } };
  });
  expect(log.of('arc')).toHaveLength(999);
  expect(namesIn(log)).toEqual(['A']);
});
