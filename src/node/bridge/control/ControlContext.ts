/** The functions that control-port commands use to act on the simulation. */
import type { Result } from '../../../model/base/Result.ts';
import type { Awaitable } from '../../../model/base/whenResolved.ts';
import type { LiveWorld } from '../../../playback/host/live/LiveWorld.ts';
import type { WorkloadRecorder } from '../../../playback/host/live/WorkloadRecorder.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import type { ProcessAddInput, WorldInput } from '../../../model/protocol/WorldInput.ts';
import type { ClientTap } from '../ClientTap.ts';
import type { Skipping } from '../TimePasser.ts';

export interface ControlContext {
  /** Advances the simulation to the current time, then runs `work` on it. */
  readonly act: <T>(work: (world: LiveWorld) => T) => T;
  /**
   * Applies a user's input. Starting a node may be asynchronous, because its port must be opened
   * first.
   */
  readonly give: (input: WorldInput) => Awaitable<Result<null, RequestError>>;
  /** Opens a port for a new node, and starts the node. Resolves with the node's index. */
  readonly add: (
    inputAt: (world: LiveWorld, port: number) => ProcessAddInput,
  ) => Promise<Result<number, RequestError>>;
  readonly recorder: () => WorkloadRecorder;
  /**
   * Fast-forwards until `isDone` returns true, or waits in real time if `setSkipping` requires it.
   *
   * @returns the time skipped in µs, or null if `isDone` is still false after `usMax`
   */
  readonly fastForward: (
    usMax: number,
    isDone: (world: LiveWorld) => boolean,
  ) => Promise<number | null>;
  /** Skips this much time, also while clients are connected, unless skipping is off. */
  readonly advance: (us: number) => Promise<unknown>;
  /** Whether `fastForward` takes real time only because the simulation has clients. */
  readonly waitsForClients: () => boolean;
  /** Chooses, until the next RESET, when a wait may skip time that the clients' timers do not skip. */
  readonly setSkipping: (skipping: Skipping) => void;
  /** The traffic of the real clients. */
  readonly tap: ClientTap;
  /** Replaces the simulation with a new one built from the same options. */
  readonly reset: () => Promise<void>;
  /**
   * Resets the client connections to these nodes, or to all nodes if `nodes` is null.
   *
   * @param caller restricts this to the connection from one address, as CLIENT LIST shows it
   * @returns the number of connections that were reset
   */
  readonly disconnect: (nodes: readonly number[] | null, caller?: string) => number;
  /** Why the port of a running node is not open, or null if every such port is open. */
  readonly portError: () => string | null;
}

/** Thrown when a control command is rejected. The message is sent to the caller. */
export class ControlRefusal extends Error {}

/** A supervisor starts a node even if another program has taken its port, so callers must check. */
export function requireOpenPorts(context: ControlContext): void {
  const error = context.portError();
  if (error !== null) throw new ControlRefusal(error);
}

/** Index of the node with this port. */
export function nodeAt(context: ControlContext, text = ''): number {
  const ports = context.act((world) => world.ports());
  const node = /^\d{1,5}$/.test(text) ? ports.indexOf(Number(text)) : -1;
  if (node >= 0) return node;
  throw new ControlRefusal(noSuchNode(text, ports));
}

export function noSuchNode(text: string, ports: readonly number[]): string {
  return `unknown node '${text}'; valid ports: ${rangesOf(ports)}`;
}

/** Formats ports as ranges: `7000 to 7002, 7010`. */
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

/** Indexes of the nodes in a comma-separated list of ports. */
export function groupAt(context: ControlContext, text = ''): readonly number[] {
  return [...new Set(text.split(',').map((one) => nodeAt(context, one)))];
}
