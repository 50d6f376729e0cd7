/**
 * One point in a run, with the status headline (a one-sentence summary of the deployment's state)
 * that the page shows there. The methods find out what the deployment really does by running copies
 * of the simulation, so that the headline can be checked.
 */
import { beliefAt } from '../../src/base/Beliefs.ts';
import { must } from '../../src/base/assert.ts';
import { SLOT_COUNT } from '../../src/base/slotCount.ts';
import { SECOND_US } from '../../src/base/timeUnits.ts';
import { engineApi } from '../../src/engine/engineApi.ts';
import type { EngineWorld } from '../../src/engine/Engine.ts';
import { diagnose } from '../../src/analysis/diagnosis/diagnose.ts';
import { serviceOf } from '../../src/analysis/diagnosis/serviceOf.ts';
import { withoutWorkload } from '../../src/analysis/diagnosis/withoutWorkload.ts';
import type { World } from '../../src/engine/index.ts';
import { slotGroups } from '../availability/slotGroups.ts';
import { finish, listTrace, Sandbox } from '../../src/analysis/Sandbox.ts';
import type { Halt } from '../simulation/haltSwarm.ts';
import { hasSlots } from '../../src/protocol/deployment.ts';
import type { Diagnosis } from '../../src/protocol/Diagnosis.ts';
import {
  Belief,
  BELIEF_MASK,
  NodeField,
  readFrame,
  ReplLink,
  type FrameView,
} from '../../src/protocol/Frame.ts';
import type { ConsoleReply } from '../../src/protocol/messages.ts';
import type { RunSetup } from '../../src/protocol/RunSetup.ts';
import type { RunSummary } from '../../src/protocol/Summary.ts';
import type { TraceEvent } from '../../src/protocol/Trace.ts';
import type { NodeIndex, WorldInput } from '../../src/protocol/WorldInput.ts';
import { readFacts, type NodeFacts } from '../../src/analysis/headline/readFacts.ts';
import { chooseHeadline, type Headline } from '../../src/analysis/headline/headline.ts';
import { isMasterUp, isUp } from '../../src/analysis/headline/headlineNodes.ts';
import { isBreaking, faultKindIn } from '../../src/analysis/headline/faultKindIn.ts';

/**
 * How far ahead to simulate. A headline that says that a master cannot be replaced is false if the
 * master is replaced within this time.
 */
const AHEAD_US = 30 * SECOND_US;
/** The reply timeout, which is longer than a running, reachable node takes to reply. */
const REPLY_TIMEOUT_US = 2 * SECOND_US;
const POLL_US = 20_000;
const CONSOLE = 2_000;
const CLOCK = { headUs: 0, pace: 1, behind: false, playing: true };

export class Scene {
  readonly summary: RunSummary;
  readonly nodes: readonly NodeFacts[];
  readonly headline: Headline;
  readonly isCluster: boolean;
  private readonly halt: Halt;
  private readonly setup: RunSetup;
  private readonly choose: typeof chooseHeadline;
  private readonly frame: FrameView;
  private ahead: Scene | null = null;

  /** @param choose the function that chooses the headline to check; defaults to the page's */
  constructor(setup: RunSetup, halt: Halt, choose = chooseHeadline) {
    const { world, events, given } = halt;
    this.setup = setup;
    this.halt = halt;
    this.choose = choose;
    this.summary = engineApi.observers.summarize(world, events);
    this.frame = frameOf(world, -1);
    this.nodes = this.summary.nodes.map((_, node) => readFacts(this.frame.nodes, node));
    this.isCluster = hasSlots(setup);
    const breaking = given.flatMap(({ input }) => (isBreaking(input) ? [input.type] : []));
    this.headline = choose({
      summary: this.summary,
      nodes: this.nodes,
      selected: null,
      isCluster: this.isCluster,
      isScripted: false,
      formation: null,
      ...faultKindIn(breaking, this.summary),
    });
  }

  /**
   * Returns the number of slots that reject writes. Without Redis Cluster, the simulated clients
   * still use hash slots to distribute keys across the masters, so those slots are counted.
   */
  unserved(): number {
    return serviceOf(engineApi, this.halt.world).unserved;
  }

  /**
   * Returns the first word of the reply to a write of one of this node's keys, or an empty string
   * if there is no reply.
   *
   * @param entry the node that the client contacts first; if it is not `node`, the client follows
   *   redirections
   */
  answerOf(node: NodeIndex, timeoutUs = REPLY_TIMEOUT_US, entry = node): string {
    const { world } = this.halt;
    const own = this.isCluster ? frameOf(world, node).slots : null;
    const groups = slotGroups(world as World);
    const group = groups.find(({ firstSlot }) => own === null || own[firstSlot] === node);
    if (group === undefined) return 'MOVED';
    const sandbox = withoutWorkload(engineApi, world);
    sandbox.apply({
      type: 'console.command',
      console: CONSOLE,
      node: entry,
      argv: ['SET', group.key, 'x'],
      follow: entry !== node,
    });
    const isFinal = (reply: ConsoleReply): boolean =>
      reply.console === CONSOLE && (entry === node || reply.kind !== 'redirect');
    let answer = undefined as ConsoleReply | undefined;
    const isAnswered = (): boolean =>
      (answer ??= sandbox.takeReplies().find(isFinal)) !== undefined;
    finish(sandbox.runUntil(isAnswered, POLL_US, timeoutUs));
    return answer === undefined ? '' : firstWord(answer.text);
  }

  /**
   * Returns the state of a copy of this run after `afterUs`, with no further inputs except the
   * given ones.
   */
  later(afterUs: number, ...inputs: readonly WorldInput[]): Scene {
    const { world, events, given } = this.halt;
    const sandbox = Sandbox.ofWorld(engineApi, world, { trace: listTrace([...events]) });
    for (const input of inputs) sandbox.apply(input);
    finish(sandbox.runTo(world.nowUs + afterUs));
    const halt = { world: sandbox.world, events: sandbox.eventsFrom(0), given };
    return new Scene(this.setup, halt, this.choose);
  }

  /** Returns the diagnosis that the page would show now. */
  diagnosis(): Diagnosis {
    const { world, given } = this.halt;
    const results: Diagnosis[] = [];
    const run = { setup: this.setup, inputs: given };
    finish(diagnose(engineApi, run, world.nowUs, (known) => results.push(known)));
    return must(results.at(-1), 'a diagnosis reports at least once');
  }

  /** Returns the node that replaces a master within 30 s if nothing else happens, or -1. */
  successorOf(master: NodeIndex): NodeIndex {
    this.ahead ??= this.later(AHEAD_US);
    return this.successorIn(this.ahead, master);
  }

  /**
   * Returns the node that replaces a master before the time `untilUs` (and within 30 s) if nothing
   * else happens, or -1.
   */
  successorBefore(master: NodeIndex, untilUs: number): NodeIndex {
    const afterUs = Math.min(AHEAD_US, untilUs - this.halt.world.nowUs);
    return afterUs <= 0 ? -1 : this.successorIn(this.later(afterUs), master);
  }

  /**
   * Returns the node that would replace this running master within 30 s if it were killed now, or
   * -1.
   */
  successorAfterKill(master: NodeIndex): NodeIndex {
    return this.successorIn(this.later(AHEAD_US, { type: 'node.kill', node: master }), master);
  }

  private successorIn(ahead: Scene, master: NodeIndex): NodeIndex {
    if (!this.isCluster)
      return ahead.nodes.findIndex(
        (node, at) =>
          at !== master &&
          isMasterUp(node) &&
          !isMasterUp(this.nodes[at]) &&
          // Without Sentinels, a replica can take over only from its own master.
          (this.summary.sentinels.length > 0 || this.nodes[at]?.master === master) &&
          this.summary.nodes[at]?.shard === this.summary.nodes[master]?.shard,
      );
    const slot = this.frame.slots.indexOf(master);
    const owner = slot < 0 ? -1 : (ahead.frame.slots[slot] ?? -1);
    // Require the slot's new owner to be a replica now, because a slot that migrates to another
    // master does not count as a failover.
    return isMasterUp(ahead.nodes[owner]) && this.nodes[owner]?.isMaster === false ? owner : -1;
  }

  /**
   * Counts the slots that this node owns. If several nodes claim a slot, the one with the highest
   * config epoch counts as its owner.
   */
  slotsOf(node: NodeIndex): number {
    return this.frame.slots.reduce((sum, owner) => sum + (owner === node ? 1 : 0), 0);
  }

  isLinked(node: NodeIndex): boolean {
    return this.nodes[node]?.replLink === ReplLink.connected;
  }

  /**
   * Returns the last time at which a replica is still connected to its master if nothing else
   * happens. It simulates up to 30 s ahead, in steps of one second.
   */
  linkEndsUs(node: NodeIndex, withinUs = AHEAD_US): number {
    const next = withinUs > 0 ? this.later(SECOND_US) : null;
    return next?.isLinked(node) === true
      ? next.linkEndsUs(node, withinUs - SECOND_US)
      : this.halt.world.nowUs;
  }

  /** Returns the trace events of the last `withinUs`. */
  recentEvents(withinUs: number): readonly TraceEvent[] {
    return this.halt.events.filter(({ atUs }) => atUs > this.halt.world.nowUs - withinUs);
  }

  /** The fraction of one CPU that a node used in the last measured second. */
  cpuOf(node: NodeIndex): number {
    return this.frame.nodes[node * NodeField.size + NodeField.cpu] ?? 0;
  }

  /** Returns the text of a node's reply to a command in a copy of the run. */
  replyOf(node: NodeIndex, ...argv: readonly string[]): string {
    const sandbox = withoutWorkload(engineApi, this.halt.world);
    sandbox.apply({ type: 'console.command', console: CONSOLE, node, argv, follow: false });
    finish(sandbox.runTo(sandbox.nowUs + REPLY_TIMEOUT_US));
    return sandbox.takeReplies().find(({ console }) => console === CONSOLE)?.text ?? '';
  }

  longestAnswerMs(): number {
    return engineApi.observers.longestAnswerMs(this.halt.world);
  }

  lagOf(node: NodeIndex): number {
    return this.frame.nodes[node * NodeField.size + NodeField.lagBytes] ?? 0;
  }

  keysOf(node: NodeIndex): number {
    return this.frame.nodes[node * NodeField.size + NodeField.keys] ?? 0;
  }

  /** Returns the running nodes that have marked this node with one of the given flags. */
  nodesFlagging(node: NodeIndex, ...beliefs: readonly ('pfail' | 'fail')[]): readonly NodeIndex[] {
    const wanted = beliefs.map((each) => Belief[each] as number);
    const count = this.nodes.length;
    return [...this.nodes.keys()].filter((other) => {
      const belief = beliefAt(this.frame.beliefs, count, other, node) & BELIEF_MASK;
      return other !== node && isUp(this.nodes[other]?.state ?? -1) && wanted.includes(belief);
    });
  }

  nameOf(node: NodeIndex): string {
    return this.summary.nodes[node]?.name ?? 'no node';
  }
}

export const ALL_SLOTS = SLOT_COUNT;

/** Returns `CLUSTERDOWN` for `(error) CLUSTERDOWN The cluster is down`. */
function firstWord(text: string): string {
  return text.replace('(error) ', '').split(' ', 1)[0] ?? '';
}

function frameOf(world: EngineWorld, seenBy: NodeIndex): FrameView {
  const wants = { beliefs: true, slots: true, packets: false, seenBy };
  return readFrame(
    engineApi.observers.fillFrame(world, wants, CLOCK, (bytes) => new ArrayBuffer(bytes)),
  );
}
