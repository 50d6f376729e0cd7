/** Records where each command of an application was executed, and which writes that node then held. */
import { ChunkedMap } from '../../base/ChunkedMap.ts';
import { currentShardOf } from '../clients/AvailabilityState.ts';
import type { World } from '../kernel/World.ts';
import type { Call } from '../server/dispatch/CommandSpec.ts';

/** The sender IDs of an application's calls begin here, above those of all other simulated clients. */
export const FIRST_CALL_ID = 1 << 24;

export interface Execution {
  /** The node, or -1 if none has executed the command. */
  readonly node: number;
  readonly shard: number;
  readonly isOnReplica: boolean;
  readonly atUs: number;
  /** The node's position in the write log. */
  readonly position: number;
  /** The command's own entries in the write log. */
  readonly serials: readonly number[];
}

export interface Executions {
  nextId: number;
  readonly byId: ChunkedMap<Execution>;
}

const NOT_EXECUTED: Execution = {
  node: -1,
  shard: -1,
  isOnReplica: false,
  atUs: -1,
  position: 0,
  serials: [],
};

/** Returns the ID for a new call, which is tracked until `forgetExecution`. */
export function trackCall({ ledger }: World): number {
  const executions = (ledger.executions ??= { nextId: FIRST_CALL_ID, byId: new ChunkedMap() });
  executions.byId.set(String(executions.nextId), NOT_EXECUTED);
  return executions.nextId++;
}

export function executionOf({ ledger }: World, id: number): Execution {
  return ledger.executions?.byId.get(String(id)) ?? NOT_EXECUTED;
}

export function forgetExecution({ ledger }: World, id: number): void {
  ledger.executions?.byId.delete(String(id));
}

export function noteExecution({ world, server }: Call, id: number, serial?: number): void {
  const byId = world.ledger.executions?.byId;
  const known = byId?.get(String(id));
  if (known === undefined) return;
  byId?.set(String(id), {
    node: server.process,
    shard: currentShardOf(world.availability, server.process),
    isOnReplica: server.isReplica,
    atUs: world.nowUs,
    position: server.provenance.position,
    serials: serial === undefined ? known.serials : [...known.serials, serial],
  });
}
