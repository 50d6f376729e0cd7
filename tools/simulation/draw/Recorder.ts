/** Simulates a run while it is drawn, so that each fault can aim at the master of its time. */
import { createWorld } from '../../../src/simulator/engine/createWorld.ts';
import { createTraceSink } from '../../../src/simulator/engine/kernel/TraceSink.ts';
import type { World } from '../../../src/simulator/engine/kernel/World.ts';
import {
  type NodeStatus,
  nodeStatuses,
} from '../../../src/simulator/engine/observers/liveNodes.ts';
import { holdsData } from '../../../src/model/protocol/deployment.ts';
import type { RunSetup } from '../../../src/model/protocol/RunSetup.ts';
import type { ConsoleCommand, WorldInput } from '../../../src/model/protocol/WorldInput.ts';
import { giveInput } from '../../../src/simulator/engine/index.ts';
import { advance } from '../advance.ts';
import type { RandomSource } from '../RandomSource.ts';
import type { Pause, PlanEntry } from '../RunPlan.ts';
import type { Feature, RunShape } from '../RunShape.ts';

/** Above the consoles of the page and of operations, and below those of the diagnosis. */
const FIRST_CONSOLE = 100;

export class Recorder {
  readonly random: RandomSource;
  readonly shape: RunShape;
  readonly setup: RunSetup;
  readonly entries: PlanEntry[] = [];

  nowUs = 0;
  isRepairing = false;
  private commands = 0;
  private readonly state: World;

  constructor(random: RandomSource, shape: RunShape, setup: RunSetup) {
    this.random = random;
    this.shape = shape;
    this.setup = setup;
    this.state = createWorld(setup, { ...createTraceSink(), outside: [] });
  }

  /** Time is simulated only when the state is needed, so the last wait of a run costs nothing. */
  get world(): World {
    advance(this.state, this.nowUs);
    return this.state;
  }

  /** The nodes that have not been removed. */
  get nodes(): readonly NodeStatus[] {
    return nodeStatuses(this.world).filter(({ index }) => !this.state.processes[index]?.isRemoved);
  }

  get servers(): readonly NodeStatus[] {
    return this.nodes.filter(({ index }) => holdsData(this.state.processes[index]));
  }

  has(feature: Feature): boolean {
    return this.shape.features.has(feature);
  }

  wait(us: number): void {
    this.nowUs += Math.round(us);
  }

  /** Records the inputs that the engine accepts, and any input on which it throws, as one action. */
  give(...inputs: readonly WorldInput[]): void {
    const { length } = this.entries;
    for (const input of inputs) {
      this.entries.push({
        atUs: this.nowUs,
        input,
        ...(this.entries.length > length && { continuesAction: true }),
        ...(this.isRepairing && { isRepair: true }),
      });
      if (!giveInput(this.world, input).ok) this.entries.pop();
    }
  }

  /** Each command has its own console, so that none waits for an earlier one. */
  typed(node: number, line: string | readonly string[]): ConsoleCommand {
    const number = this.commands++;
    // `slotscope try` replays the runs of real clients, and accepts only consoles 0 to 15.
    const console = this.shape.workload === 'external' ? 2 + (number % 14) : FIRST_CONSOLE + number;
    return {
      type: 'console.command',
      console,
      node,
      argv: typeof line === 'string' ? line.split(' ') : line,
      follow: false,
    };
  }

  pause(pause: Pause): void {
    this.entries.push({ atUs: this.nowUs, pause });
  }
}
