/** The engine as a live host sees it: what `Engine` offers, and what only programs outside need. */
import type { OutsideEvent, SentCommand } from '../../protocol/Outside.ts';
import type { AckedWrite, UnsafeWrite } from '../../protocol/Writes.ts';
import type { NodeStatus } from '../../engine/index.ts';
import type { LinkFault, NodeFault } from '../../protocol/WorldInput.ts';
import type { SentinelView } from '../../protocol/sentinel/SentinelView.ts';
import type { Engine, EngineWorld, HistorySink } from '../../engine/Engine.ts';

export interface LiveSink extends HistorySink {
  outside: OutsideEvent[];
  /** Absent while nobody records them. */
  commands: SentCommand[] | undefined;
  /** Absent unless a caller will ask for the names of lost writes. */
  writes?: AckedWrite[] | undefined;
}

export type { CopyStatus, NodeStatus } from '../../engine/index.ts';

export interface LiveEngine extends Engine {
  isAccepting(world: EngineWorld, node: number): boolean;
  nodeMemory(world: EngineWorld): readonly number[];
  nodePorts(world: EngineWorld): readonly number[];
  nodeStatuses(world: EngineWorld): readonly NodeStatus[];
  /** One for each Sentinel that runs and each master that it watches. */
  sentinelViews(world: EngineWorld): readonly SentinelView[];
  latencyUs(world: EngineWorld): number;
  linkFaults(world: EngineWorld): readonly LinkFault[];
  nodeFaults(world: EngineWorld): readonly NodeFault[];
  /** What is still to come before the deployment is at rest and serves, in English; null = nothing. */
  whyUnsettled(world: EngineWorld): string | null;
  /** The acknowledged writes that are at risk or lost, oldest first. */
  unsafeWrites(world: EngineWorld): readonly UnsafeWrite[];
  /** A copy from now on writes what happens in it to another sink. */
  attachSink(world: EngineWorld, sink: HistorySink): void;
}
