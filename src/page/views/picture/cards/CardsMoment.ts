/** One moment of a run, with the questions that several parts of the picture ask about it. */
import { isOut } from '../../../../analysis/runs/headline/headlineNodes.ts';
import { readFacts, type NodeFacts } from '../../../../analysis/runs/headline/readFacts.ts';
import { presentNodes } from '../../../charts/presentNodes.ts';
import { remainingTransfers } from '../../../charts/slots/slotSegments.ts';
import {
  hasPart,
  type Part,
  type ShownParts,
} from '../../../../model/formats/lessons/stepParts.ts';
import type { Withheld } from '../../../../content/lessons/withheld.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import {
  CLIENT_END,
  ENDED,
  FrameHeader,
  NodeField,
  ProcessState,
  type FrameView,
} from '../../../../model/protocol/Frame.ts';
import type { NodeData } from '../../../../model/protocol/NodeData.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import type { Reachability } from '../../../../model/protocol/network/Reachability.ts';
import type { SentinelView } from '../../../../model/protocol/sentinel/SentinelView.ts';
import type { SlotTransfer } from '../../../../model/protocol/SlotMigration.ts';
import type { NodeSummary, RunSummary } from '../../../../model/protocol/Summary.ts';
import { plannedMasterOf } from '../../../store/plannedMasterOf.ts';
import type { TraceList } from '../../../store/trace.ts';
import { showsLoad, type Subject } from '../../../../analysis/runs/headline/showsLoad.ts';
import type { LoadSummary } from '../../../../model/protocol/Load.ts';
import type { TypedCommand } from '../../../../model/protocol/TypedData.ts';
import { isOverruled } from '../../../../analysis/runs/ownership.ts';
import type { FollowedWrite, Marks, TimeoutMark } from '../../../../model/protocol/Marks.ts';
import { instanceEnd } from '../../../charts/cards/clientEnds.ts';
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';

/** More nodes than this have small cards, which only have a header. */
const FULL_CARDS_MAX = 18;
const NO_MARKS: Marks = {
  shard: 0,
  replicas: [],
  piles: [],
  followed: null,
  timeouts: [],
  meters: [],
  lookups: [],
};

export interface RunAtMoment {
  readonly setup: RunSetup;
  readonly summary: RunSummary;
  readonly frame: FrameView;
  readonly trace: TraceList;
  /** The previous owner of each slot, or -1. */
  readonly previousOwners: ArrayLike<number>;
  /** The parts of the page that an open prediction hides. */
  readonly withheld: Withheld;
  /** Whether writes at risk would answer a lesson's question that has not been revealed yet. */
  readonly hidesRisk?: boolean;
  /** Whether a challenge hides the cause of the problem. */
  readonly hidesCause: boolean;
  /** The nodes and parts that a lesson step shows. Without them, the picture is complete. */
  readonly shown?: ShownParts | null;
  /** The subject of a complete picture, which is automatic by default. */
  readonly subject?: Subject;
  /** Whether the user or the open scenario is typing commands whose keys the cards should show. */
  readonly isConsoleOpen?: boolean;
  /** Whether the user can send commands from the picture. */
  readonly canSend?: boolean;
  /** A node that the user has put on the left side of the partition. */
  readonly leftNode?: number | null;
}

export class CardsMoment {
  readonly run: RunAtMoment;
  readonly summary: RunSummary;
  readonly nowUs: number;
  readonly isCluster: boolean;
  readonly facts: readonly NodeFacts[];
  readonly network: Reachability;
  /** The masters whose claim to some slots has the highest epoch, whether or not they run. */
  readonly owners: ReadonlySet<number>;
  /** The views of the Sentinels that would answer a question. */
  readonly sentinels: readonly SentinelView[];
  /** The nodes that have not been removed. */
  readonly present: readonly number[];
  /** The slots that a running redis-cli job is moving now. */
  readonly transfer: SlotTransfer | undefined;
  /** The servers' load, if it is the picture's subject. */
  readonly load: LoadSummary | undefined;
  /** Whether a complete picture has the subject "keys and values". */
  readonly hasKeysSubject: boolean;
  /** The typed commands that have a key, if a complete picture shows the console as a client. */
  readonly ownCommands: readonly TypedCommand[];
  readonly marks: Marks;
  /** The write that the picture points out. */
  readonly followed: FollowedWrite | null;
  readonly #data: ReadonlyMap<number, NodeData>;

  constructor(run: RunAtMoment) {
    const { summary, frame } = run;
    this.run = run;
    this.summary = summary;
    this.nowUs = frame.header[FrameHeader.nowUs] ?? 0;
    this.isCluster = summary.slots !== undefined;
    this.facts = summary.nodes.map(({ index }) => readFacts(frame.nodes, index));
    this.network = summary.reachability;
    this.owners = new Set(summary.slots?.ranges.flatMap(({ owner }) => (owner < 0 ? [] : owner)));
    this.sentinels = summary.sentinels.filter(({ node }) => this.isRunning(node));
    this.present = presentNodes(summary.nodes).map(({ index }) => index);
    const job = summary.operators.findLast(({ state }) => state === 'running');
    this.transfer = remainingTransfers(job?.transfers ?? [], job?.done ?? 0)[0];
    const { subject = 'automatic', isConsoleOpen = false } = run;
    const readsCommands = isConsoleOpen || subject === 'keys';
    const typed = readsCommands ? (summary.typed?.commands ?? []) : [];
    const commands = typed.filter(({ target }) => target !== undefined);
    const hasKeys = commands.length > 0 || summary.application !== undefined;
    this.hasKeysSubject =
      !run.shown && (subject === 'keys' || (subject === 'automatic' && hasKeys));
    this.ownCommands = this.hasKeysSubject ? commands : [];
    const hasLoad = run.shown ? this.shows('load') : showsLoad(summary, subject);
    this.load = hasLoad && !this.hasKeysSubject ? summary.load : undefined;
    this.marks = summary.marks ?? NO_MARKS;
    const { followed } = this.marks;
    const isOfInterest = followed?.status !== 'safe' || !followed.isTyped || isConsoleOpen;
    this.followed = isOfInterest || this.isStaged ? followed : null;
    this.#data = new Map(summary.nodeData?.map((data) => [data.node, data]));
  }

  /** Whether a lesson step has chosen what the picture shows. */
  get isStaged(): boolean {
    return Boolean(this.run.shown);
  }

  /** The node whose failure the picture follows while several nodes are suspected, or else -1. */
  get suspect(): number {
    return this.marks.suspicions?.subject ?? -1;
  }

  get hasSmallCards(): boolean {
    const { length } = this.present;
    return !this.isStaged && length > FULL_CARDS_MAX && !isLargeCluster(length);
  }

  /** Among small cards, only the nodes that decide about a failover show their opinions. */
  showsOpinionOf(node: number): boolean {
    const { isMaster, isSentinel } = this.factsOf(node);
    return isSentinel || (this.shows('opinions') && (isMaster || !this.hasSmallCards));
  }

  /** The instances of the clients, of which there is at least one. */
  get instances(): readonly number[] {
    return this.summary.clients.instances?.map((_, instance) => instance) ?? [0];
  }

  /** The end of the links of one instance of the clients. */
  endOfInstance(instance: number): number {
    return this.instances.length > 1 ? instanceEnd(instance) : CLIENT_END;
  }

  timeoutOf(node: number): TimeoutMark | undefined {
    return this.marks.timeouts.find((mark) => mark.node === node);
  }

  isInstancePaused(instance: number): boolean {
    return (this.summary.clients.instances?.[instance]?.pausedSinceUs ?? null) !== null;
  }

  isInstancePoweredOff(instance: number): boolean {
    return this.summary.clients.instances?.[instance]?.poweredOffSinceUs !== undefined;
  }

  shows(part: Part): boolean {
    return hasPart(this.run.shown ?? null, part);
  }

  field(node: number, which: number): number {
    return this.run.frame.nodes[node * NodeField.size + which] ?? 0;
  }

  factsOf(node: number): NodeFacts {
    return this.facts[node] as NodeFacts;
  }

  dataOf(node: number): NodeData | undefined {
    return this.#data.get(node);
  }

  nameOf(node: number): string {
    return nameAt(this.summary.nodes, node, '?');
  }

  /** A lab can have standalone servers beside its cluster. */
  isClusterNode(node: number): boolean {
    return this.isCluster && !this.summary.deployment.others.includes(node);
  }

  membershipOf(node: number): NodeSummary['membership'] {
    return this.summary.nodes[node]?.membership;
  }

  /** The node's master, which a joining replica may not know yet, or -1. */
  sourceOf(node: number): number {
    const master = this.facts[node]?.master ?? -1;
    return master < 0 ? plannedMasterOf(this.summary, node) : master;
  }

  /** The shard whose data a node holds now, or will hold once it has joined. */
  shardOf(node: number): number {
    const planned = plannedMasterOf(this.summary, node);
    return this.summary.nodes[planned < 0 ? node : planned]?.dataShard ?? -1;
  }

  /** Whether the node has a process that is not paused. */
  isRunning(node: number): boolean {
    const state = this.facts[node]?.state ?? ProcessState.starting;
    return !isOut(state) && state !== ProcessState.starting;
  }

  hasEnded(node: number): boolean {
    return ENDED.includes(this.facts[node]?.state);
  }

  /** Whether another master has taken this one's place. */
  isReplaced(node: number): boolean {
    return isOverruled(this.summary, node);
  }
}
