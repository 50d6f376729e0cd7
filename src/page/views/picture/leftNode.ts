/** A node that the user's gesture put on the left side of the present partition. It sets the order of the sides. */
import { runStore } from '../../store/run.ts';

let left: number | null = null;

export function leftNode(): number | null {
  return left;
}

/** Keeps the node until the partition heals or another run opens. */
export function rememberLeftNode(node: number | undefined): void {
  left = node ?? null;
  const stop = runStore.subscribe(({ summary, generation }, before) => {
    const hasHealed =
      before.summary?.reachability.sides.length && !summary?.reachability.sides.length;
    if (!hasHealed && generation === before.generation) return;
    left = null;
    stop();
  });
}
