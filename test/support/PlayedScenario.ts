/** An offered scenario, played in the engine with everything that happens in it by itself. */
import {
  createTraceSink,
  createWorld,
  giveInput,
  inspectNode,
  nodeStatuses,
  runEvents,
  summarize,
  type TraceSink,
  type World,
} from '../../src/engine/index.ts';
import { ownCell } from '../../src/engine/topology/identity.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import type { SentinelEvent } from '../../src/protocol/sentinel/events.table.ts';
import type { LedgerSummary, RunSummary } from '../../src/protocol/Summary.ts';
import type { Scenario } from '../../src/scenarios/Scenario.ts';

/** What a Sentinel told: when (s), who, and about which node. */
export interface Told {
  readonly atS: number;
  readonly by: string;
  readonly about: string;
}

export class PlayedScenario {
  readonly world: World;
  readonly sink: TraceSink = createTraceSink();

  /** @param label where its switch stands, in English @param untilS what is to happen later does not */
  constructor({ name, choices }: Scenario, label: string, untilS: number) {
    const choice = choices.find((one) => one.label?.en === label);
    if (choice === undefined) throw new Error(`${name} has no choice ${label}`);
    const { setup, inputs } = choice;
    this.world = createWorld('topology' in setup ? expandSetup(setup) : setup, this.sink);
    for (const { atUs, input } of inputs) {
      if (atUs > untilS * 1_000_000) break;
      runEvents(this.world, atUs, Infinity);
      const given = giveInput(this.world, input);
      if (!given.ok) throw new Error(`${name} at ${atUs} µs: ${given.error.text}`);
    }
    runEvents(this.world, untilS * 1_000_000, Infinity);
  }

  told(event: SentinelEvent, fromS = 0): readonly Told[] {
    const nameOf = (node: unknown) => this.world.processes[Number(node)]?.name ?? '';
    return this.sink.events
      .filter(({ kind, atUs, facts }) => {
        return kind === 'sentinel.event' && facts['event'] === event && atUs >= fromS * 1_000_000;
      })
      .map(({ atUs, node, facts }) => ({
        atS: atUs / 1_000_000,
        by: nameOf(node),
        about: nameOf(facts['subject']),
      }));
  }

  /** Second of the first such event; Infinity = there is none. */
  first(event: SentinelEvent, fromS = 0): number {
    return this.told(event, fromS)[0]?.atS ?? Infinity;
  }

  get summary(): RunSummary {
    return summarize(this.world, this.sink.events);
  }

  get ledger(): LedgerSummary {
    return this.summary.ledger;
  }

  /** Slots that a node owns by its own belief. */
  slotsOf(node: number): number {
    const cell = ownCell(this.world, node);
    return cell < 0 ? 0 : (this.world.bus.numSlots[cell] as number);
  }

  /** Everything that one console showed. */
  printed(console: number): string {
    const own = this.sink.replies.filter(({ reply }) => reply.console === console);
    return own.map(({ reply }) => reply.text).join('\n');
  }

  /** Names of running masters by their own belief. */
  get masters(): readonly string[] {
    return nodeStatuses(this.world).flatMap(({ role }, node) =>
      role === 'master' && this.world.servers[node] !== null
        ? [this.world.processes[node]?.name ?? '']
        : [],
    );
  }

  /** Replicas whose link to their master is down. */
  get unsynced(): readonly string[] {
    return this.world.processes.flatMap(({ index, name }) => {
      const { text } = inspectNode(this.world, index, 'info');
      return text.includes('master_link_status:down') ? [name] : [];
    });
  }

  /** What consoles were answered, in turn. */
  get replies(): readonly string[] {
    return this.sink.replies.map(({ reply }) => reply.text);
  }
}
