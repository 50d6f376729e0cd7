/** The costs of Sentinels that watch healthy masters: PINGs, INFOs and hellos, of which nobody learns anything new. */
import { createTraceSink, createWorld, runEvents, type World } from '../../src/engine/index.ts';
import type { TopologySetup } from '../../src/protocol/CountedSetup.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { NO_WORKLOAD } from '../../src/protocol/RunSetup.ts';
import { DEFAULT_SETUP } from '../../src/scenarios/defaultSetup.ts';
import { measureSlices, type Clock, type SliceFigures } from './measureSlices.ts';

export interface WatchedSize {
  readonly masters: number;
  /** Replicas of each master. */
  readonly replicas: number;
  readonly sentinels: number;
}

export interface WatchedFigures extends WatchedSize, SliceFigures {
  /** Building the world, and until its Sentinels have found everybody. */
  readonly startSeconds: number;
  /** Commands that all nodes and Sentinels executed, a virtual second. */
  readonly commandsPerSecond: number;
}

const DOWN_AFTER_MS = 5_000;

/** A deployment at rest, after a warm-up in which its Sentinels find each other. */
export function measureWatched(
  size: WatchedSize,
  seconds: { warm: number; measured: number },
  nowMs: Clock,
): WatchedFigures {
  const startMs = nowMs();
  const world = watchedWorld(size);
  runEvents(world, seconds.warm * 1e6, Infinity);
  const startSeconds = (nowMs() - startMs) / 1000;
  const before = commandsOf(world);
  const figures = measureSlices(world, seconds, nowMs);
  return {
    ...size,
    startSeconds,
    ...figures,
    commandsPerSecond: (commandsOf(world) - before) / seconds.measured,
  };
}

function watchedWorld({ masters, replicas, sentinels }: WatchedSize): World {
  const topology: TopologySetup = {
    masters,
    replicasPerMaster: replicas,
    emptyNodes: 0,
    start: 'formed',
    mode: 'standalone',
    sentinels: { count: sentinels, quorum: 2, downAfterMs: DOWN_AFTER_MS },
  };
  const setup = {
    ...DEFAULT_SETUP,
    seed: 1,
    topology,
    config: { save: '' },
    workload: NO_WORKLOAD,
  };
  return createWorld(expandSetup(setup), createTraceSink(false));
}

function commandsOf({ servers }: World): number {
  return servers.reduce((sum, server) => sum + (server?.stats.commandsProcessed ?? 0), 0);
}
