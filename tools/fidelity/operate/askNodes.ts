/**
 * Treats the nodes of a cluster as the harness did that operated the real one: it gave orders on connections that stood
 * already, and asked each node for its view every 20 ms.
 */
import { giveInput, masterSeenBy, runEvents, type World } from '../../../src/engine/index.ts';
import { POLL_US, type Trial } from '../trialWorld.ts';

const LIMIT_US = 60_000_000;

/** Gives a command on the connection numbered `console`. @returns ms until the answer, in tenths; null = none came */
export function order(
  { world, sink }: Trial,
  console: number,
  node: number,
  ...argv: readonly string[]
): number | null {
  const fromUs = world.nowUs;
  const before = sink.replies.length;
  giveInput(world, { type: 'console.command', console, node, argv, follow: false });
  while (sink.replies.length === before && world.nowUs < fromUs + LIMIT_US)
    runEvents(world, fromUs + LIMIT_US, 1);
  const answer = sink.replies[before]?.reply;
  return answer?.kind === 'reply' ? Math.round((world.nowUs - fromUs) / 100) / 10 : null;
}

/**
 * When each node was first seen to agree, µs, the first first; asked until all do, or `limitUs`. Each node is asked at
 * a moment of its own in every 20 ms.
 */
export function watchViews(
  { world, below }: Trial,
  limitUs: number,
  agrees: (node: number) => boolean,
): number[] {
  const running = [...world.servers.keys()].filter((node) => isRunning(world, node));
  const asked = running.map((node) => ({ node, atUs: world.nowUs + below(POLL_US) }));
  const seenUs: number[] = [];
  while (seenUs.length < running.length) {
    asked.sort((a, b) => a.atUs - b.atUs);
    const next = asked[0] as (typeof asked)[number];
    if (next.atUs > limitUs) break;
    runEvents(world, next.atUs, Infinity);
    if (agrees(next.node)) {
      seenUs.push(next.atUs);
      asked.shift();
    } else next.atUs += POLL_US;
  }
  return seenUs;
}

function isRunning(world: World, node: number): boolean {
  return world.processes[node]?.state === 'running';
}

/** Whether `node` takes `other` for a master. */
export function isMasterTo(world: World, node: number, other: number): boolean {
  return masterSeenBy(world, node, other) === other;
}
