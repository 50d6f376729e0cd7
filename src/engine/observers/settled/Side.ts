/** The nodes that can carry on together: they run, and each reaches every other. Without a cut, all that run. */
import type { World } from '../../kernel/World.ts';
import { canTalk, everyNode, isAlive, isMasterNode } from '../../topology/identity.ts';

export class Side {
  readonly world: World;
  readonly nodes: readonly number[];
  private readonly members: ReadonlySet<number>;

  constructor(world: World) {
    this.world = world;
    const running = everyNode(world).filter((node) => isAlive(world, node));
    const hasCut = world.net.faults.some(({ kind }) => kind === 'cut');
    this.nodes = hasCut ? largestGroup(world, running) : running;
    this.members = new Set(this.nodes);
  }

  has(node: number): boolean {
    return this.members.has(node);
  }

  /** It does not run, or nobody of this side gets an answer from it. */
  isGone(node: number): boolean {
    const { world } = this;
    return !isAlive(world, node) || !this.nodes.some((one) => canTalk(world, one, node));
  }

  /** People know nodes by their ports. */
  name(node: number): string {
    return String(this.world.processes[node]?.port ?? 'nobody');
  }
}

/** Leaves out whoever misses most others, until nobody misses anybody; of two alike, a master stays. */
function largestGroup(world: World, running: readonly number[]): readonly number[] {
  const missed = new Map(
    running.map((node) => [node, new Set(running.filter((one) => !canTalk(world, node, one)))]),
  );
  for (;;) {
    let [worst, most] = [-1, 0];
    for (const [node, others] of missed) {
      const weight = others.size * 2 - (isMasterNode(world, node) ? 1 : 0);
      if (others.size > 0 && weight >= most) [worst, most] = [node, weight];
    }
    if (worst < 0) return [...missed.keys()];
    missed.delete(worst);
    for (const others of missed.values()) others.delete(worst);
  }
}

/** The first reason that one of them gives; null = none does. */
export function firstReason<T>(all: Iterable<T>, why: (one: T) => string | null): string | null {
  for (const one of all) {
    const reason = why(one);
    if (reason !== null) return reason;
  }
  return null;
}
