/** The context in which the control port's commands work. */
import type { Result } from '../../base/Result.ts';
import type { Awaitable } from '../../base/whenThere.ts';
import type { LiveWorld } from '../../host/live/LiveWorld.ts';
import type { WorkloadRecorder } from '../../host/live/WorkloadRecorder.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';

export interface ControlContext {
  /** Acts on the world as it is now. */
  readonly act: <T>(work: (world: LiveWorld) => T) => T;
  /** Gives the world what somebody ordered. A node that is to start may have to wait for its port. */
  readonly give: (input: WorldInput) => Awaitable<Result<null, RequestError>>;
  readonly recorder: () => WorkloadRecorder;
  /** Time leaps until it is done. @returns µs that it took; null = it is not done after `usMax` */
  readonly leap: (usMax: number, isDone: (world: LiveWorld) => boolean) => Promise<number | null>;
  /** Another world like the first takes this one's place. */
  readonly reset: () => Promise<void>;
  /** Resets the programs' connections to these nodes; null = to all. @returns how many */
  readonly disconnect: (nodes: readonly number[] | null) => number;
}

/** An order that cannot be carried out; its text goes to the caller. */
export class Refusal extends Error {}

/** Index of the node with this port. */
export function nodeAt(context: ControlContext, text = ''): number {
  const ports = context.act((world) => world.ports());
  const node = /^\d{1,5}$/.test(text) ? ports.indexOf(Number(text)) : -1;
  if (node >= 0) return node;
  throw new Refusal(noSuchNode(text, ports));
}

export function noSuchNode(text: string, ports: readonly number[]): string {
  return `'${text}' is no node; nodes are ${rangesOf(ports)}`;
}

/** `7000 to 7002, 7010`. */
function rangesOf(ports: readonly number[]): string {
  const sorted = ports.toSorted((a, b) => a - b);
  const ends = sorted.filter((port, at) => sorted[at + 1] !== port + 1);
  let from = 0;
  return ends
    .map((end) => {
      const first = sorted[from] ?? end;
      from = sorted.indexOf(end) + 1;
      return first === end ? String(end) : `${first} to ${end}`;
    })
    .join(', ');
}

/** One port, or several with commas. */
export function groupAt(context: ControlContext, text = ''): readonly number[] {
  return [...new Set(text.split(',').map((one) => nodeAt(context, one)))];
}
