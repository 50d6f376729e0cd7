import { fillFrame } from '../../src/simulator/engine/index.ts';
import { readFrame, type FrameView } from '../../src/model/protocol/Frame.ts';
import type { Scene } from '../../src/page/views/picture/packets/Scene.ts';
import { DrawingLog } from './DrawingLog.ts';
import type { ObservedRun } from './observedRun.ts';

export function frameOf({ world }: ObservedRun): FrameView {
  const wants = { beliefs: true, slots: false, packets: true, seenBy: -1 };
  const clock = { headUs: world.nowUs, pace: 1, behind: false, playing: false };
  return readFrame(fillFrame(world, wants, clock, (bytes) => new ArrayBuffer(bytes)));
}

/** The packets of a paused run, with a canvas that logs what is drawn. */
export function sceneOf(run: ObservedRun, changes: Partial<Scene> = {}) {
  const log = new DrawingLog(900, 500);
  const scene: Scene = {
    frame: frameOf(run),
    summary: run.summary,
    isPlaying: false,
    hasSinglePackets: true,
    isSlow: () => false,
    slowSegment: null,
    ...changes,
  };
  return [{ ...scene, context: log.surface.context }, log] as const;
}
