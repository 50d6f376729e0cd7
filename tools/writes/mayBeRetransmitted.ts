import type { World } from '../../src/simulator/engine/index.ts';
import { NONE, SOCKET_FIELDS, SocketField } from '../../src/simulator/engine/network/Network.ts';
import type { BulkPayload, StreamPayload } from '../../src/simulator/engine/replication/wire.ts';

/**
 * Whether a write to the key, or a snapshot, waits in the kernel of a sender whose packets were lost. Its delivery
 * races with a reset of the connection, so no single heal shows whether it can still arrive.
 */
export function mayBeRetransmitted({ net }: World, key: string): boolean {
  const hasWrite = (segment: number): boolean => {
    const { commands = [], bulk } = (net.segPayload[segment] ?? {}) as Partial<
      StreamPayload & BulkPayload
    >;
    return bulk !== undefined || commands.some(({ argv }) => argv.includes(key));
  };
  return [...net.stalls].some(([socket, { lost }]) => {
    const held = net.words[socket * SOCKET_FIELDS + SocketField.heldHead] ?? NONE;
    for (let segment = held; segment !== NONE; segment = net.segNext[segment] ?? NONE)
      if (hasWrite(segment)) return true;
    return lost.some(hasWrite);
  });
}
