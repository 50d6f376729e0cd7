/** A node that the user's gesture put on the left side of the present partition. It sets the order of the sides. */
import type { RunSession } from '../../store/session/session.ts';
import { perRun } from '../../store/session/scoped.ts';

const sidesOf = perRun(() => ({ left: null as number | null }));

export function leftNode(session: RunSession): number | null {
  return sidesOf(session).left;
}

/** Keeps the node until the partition heals . */
export function rememberLeftNode(session: RunSession, node: number | undefined): void {
  const sides = sidesOf(session);
  sides.left = node ?? null;
  const stop = session.subscribe(({ summary }, before) => {
    const hasHealed =
      before.summary?.reachability.sides.length && !summary?.reachability.sides.length;
    if (!hasHealed) return;
    sides.left = null;
    stop();
  });
}
