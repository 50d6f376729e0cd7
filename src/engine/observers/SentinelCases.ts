/**
 * The failovers by Sentinels of a run, read from its trace: one case for each time that a master was lost, or that
 * somebody ordered a failover.
 *
 * A case begins with what makes a watched master silent (kill, pause, power cut, a cut that parts it from most
 * Sentinels), or, where nothing of that kind is known, when most of them find it down. It gathers what Sentinels tell
 * about that master until all of them send clients to its successor.
 */
import { FAULT_BY_TRACE } from '../../protocol/faults/faults.table.ts';
import type { SentinelEvent } from '../../protocol/sentinel/events.table.ts';
import type { FailoverAbort } from '../../protocol/Summary.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import type { BySeq } from './chainOf.ts';
import { isApart, noteFree, num } from './faultScene.ts';

/** A Sentinel's attempt to replace the master. */
export interface SentinelTry {
  readonly sentinel: NodeIndex;
  readonly started: TraceEvent;
  votes: number;
  elected: TraceEvent | null;
  chosen: TraceEvent | null;
  aborted: TraceEvent | null;
  /** It was given up, or its Sentinel has ended. */
  isOver: boolean;
  /** Sentinels that have joined since: they had no vote. */
  readonly newcomers: Set<NodeIndex>;
}

export interface SentinelCase {
  readonly name: string;
  readonly master: NodeIndex;
  readonly fault: TraceEvent;
  sdown: TraceEvent | null;
  odown: TraceEvent | null;
  readonly tries: SentinelTry[];
  /** `+promoted-slave`: the replica has said that it is a master. */
  won: TraceEvent | null;
  /** Replicas that were told to follow the winner, and those that do. */
  readonly told: Set<NodeIndex>;
  readonly following: Set<NodeIndex>;
  reconfigured: TraceEvent | null;
  readonly switched: Set<NodeIndex>;
  /** All Sentinels that run have switched. */
  spread: TraceEvent | null;
  recovered: TraceEvent | null;
  returned: TraceEvent | null;
}

const ABORTS: Readonly<Partial<Record<SentinelEvent, FailoverAbort>>> = {
  '-failover-abort-not-elected': 'not-elected',
  '-failover-abort-no-good-slave': 'no-good-slave',
  '-failover-abort-slave-timeout': 'slave-timeout',
};

export function abortOf({ aborted }: SentinelTry): FailoverAbort | null {
  return ABORTS[aborted?.facts['event'] as SentinelEvent] ?? null;
}

export class SentinelCases {
  readonly list: SentinelCase[] = [];
  /** Name of a master → its case that nobody has won yet. */
  private readonly open = new Map<string, SentinelCase>();
  private readonly down = new Set<NodeIndex>();
  private readonly cuts = new Map<number, TraceEvent>();
  private readonly busy = new Map<NodeIndex, TraceEvent>();
  /** Full and slow disks: a master that cannot write answers PING with an error, or not at all. */
  private readonly disks = new Map<NodeIndex, TraceEvent>();
  /** Shards whose clients get no answer, or errors. */
  private readonly failing = new Set<number>();
  /** Name of a master → the Sentinels that find it down now, with the events that told of it. */
  private readonly doubts = new Map<string, Map<NodeIndex, TraceEvent>>();

  private readonly watched: Map<string, NodeIndex>;
  /** The present Sentinels: one that joins later has no part in what was before. */
  private readonly sentinels: Set<NodeIndex>;
  private readonly shardOf: readonly number[];
  private readonly bySeq: BySeq;

  /**
   * @param watched the node that each name stands for before the first event
   * @param shardOf of each node; a Sentinel's is negative
   * @param atStart nodes that there were at the start of the run
   */
  constructor(
    watched: Map<string, NodeIndex>,
    shardOf: readonly number[],
    bySeq: BySeq,
    atStart: number,
  ) {
    this.watched = watched;
    this.sentinels = new Set(
      [...shardOf.keys()].filter((node) => node < atStart && Number(shardOf[node]) < 0),
    );
    this.shardOf = shardOf;
    this.bySeq = bySeq;
  }

  take(event: TraceEvent): void {
    const leaves = FAULT_BY_TRACE[event.kind]?.leaves;
    if (leaves !== undefined) return leaves === 'up' ? this.onUp(event) : this.onDown(event);
    switch (event.kind) {
      case 'node.exited':
      case 'node.crashed':
        return this.onDown(event);
      case 'fault.cut':
        return this.onCut(event);
      case 'fault.heal':
        return this.onHeal(event);
      case 'node.busy':
        this.busy.set(event.node, event);
        return;
      case 'node.free':
        return noteFree(this.busy, event);
      case 'fault.diskFull':
      case 'fault.diskSlow':
        this.disks.set(event.node, event);
        return;
      case 'fault.diskFree':
        this.disks.delete(event.node);
        return;
      case 'sentinel.event':
        return this.onTold(event, event.facts['event'] as SentinelEvent);
      case 'role.replica':
        return this.onDemoted(event);
      case 'client.failing':
      case 'client.recovered':
        return this.onClients(event);
      default:
    }
  }

  private onDown(event: TraceEvent): void {
    this.down.add(event.node);
    if (FAULT_BY_TRACE[event.kind]?.leaves !== 'paused') this.forget(event);
    for (const [name, master] of this.watched) if (master === event.node) this.begin(name, event);
    for (const one of this.list) this.noteSpread(one, event);
  }

  private onUp(event: TraceEvent): void {
    this.down.delete(event.node);
    for (const one of this.open.values())
      if (one.master === event.node) this.endUnnoticed(one, event);
  }

  private onCut(event: TraceEvent): void {
    this.cuts.set(num(event, 'fault'), event);
    for (const [name, master] of this.watched) if (this.isCutOff(master)) this.begin(name, event);
  }

  private isCutOff(master: NodeIndex): boolean {
    return isApart(this.cuts.values(), this.sentinels, master);
  }

  private onHeal(event: TraceEvent): void {
    const fault = num(event, 'fault');
    if (fault < 0) this.cuts.clear();
    else this.cuts.delete(fault);
    for (const one of this.open.values())
      if (!this.down.has(one.master) && !this.isCutOff(one.master)) this.endUnnoticed(one, event);
  }

  /** A Sentinel that ended doubts nobody when it starts again, and goes on with no try. */
  private forget(event: TraceEvent): void {
    for (const doubts of this.doubts.values()) doubts.delete(event.node);
    for (const one of this.open.values()) {
      for (const each of one.tries) each.isOver ||= each.sentinel === event.node;
      if (one.sdown !== null) this.endUndoubted(one, event);
    }
  }

  /** Back before any Sentinel found it down, or when none that did is left. */
  private endUnnoticed(one: SentinelCase, event: TraceEvent): void {
    if (one.sdown === null && one.tries.length === 0) this.endReturned(one, event);
    else if (one.sdown !== null) this.endUndoubted(one, event);
  }

  /** A failover that a Sentinel has begun goes on though the master is back. */
  private endUndoubted(one: SentinelCase, event: TraceEvent): void {
    const isDoubted = (this.doubts.get(one.name)?.size ?? 0) > 0;
    const isTried = one.tries.some(({ isOver }) => !isOver);
    if (isDoubted || isTried || this.down.has(one.master) || this.isCutOff(one.master)) return;
    this.endReturned(one, event);
  }

  private endReturned(one: SentinelCase, event: TraceEvent): void {
    one.returned = event;
    this.open.delete(one.name);
  }

  /** A newcomer is told who the master is: for failovers until now it has nothing to learn. */
  private onJoined(node: NodeIndex): void {
    this.sentinels.add(node);
    for (const { switched, tries } of this.list) {
      switched.add(node);
      for (const { newcomers } of tries) newcomers.add(node);
    }
  }

  private onTold(event: TraceEvent, told: SentinelEvent): void {
    if (!this.sentinels.has(event.node)) this.onJoined(event.node);
    const name = String(event.facts['master']);
    const subject = num(event, 'subject');
    const isAboutMaster = subject === this.watched.get(name) && isMasters(event);
    switch (told) {
      case '+monitor':
        // A Sentinel that starts again may know an older address.
        if (!this.watched.has(name)) this.watched.set(name, subject);
        return;
      case '+sdown':
        return isAboutMaster ? this.onSdown(name, event) : undefined;
      case '-sdown':
        return isAboutMaster ? this.onCleared(name, event) : undefined;
      case '+odown':
        return isAboutMaster ? this.onOdown(name, event) : undefined;
      case '+try-failover':
        return this.onTry(name, event);
      case '+switch-master':
        return this.onSwitch(name, event);
      default:
        return this.onStep(name, event, told);
    }
  }

  /** One Sentinel alone may be wrong: it counts when most of them say so. */
  private onSdown(name: string, event: TraceEvent): void {
    const doubts = this.doubts.get(name) ?? new Map<NodeIndex, TraceEvent>();
    this.doubts.set(name, doubts.set(event.node, event));
    const isMost = doubts.size * 2 > this.sentinels.size;
    const one = this.open.get(name) ?? (isMost ? this.beginByDoubt(name, event) : undefined);
    if (one !== undefined) one.sdown ??= [...doubts.values()][0] ?? event;
  }

  private onCleared(name: string, event: TraceEvent): void {
    const doubts = this.doubts.get(name);
    const one = this.open.get(name);
    doubts?.delete(event.node);
    if (one !== undefined && doubts !== undefined) this.endUndoubted(one, event);
  }

  private onOdown(name: string, event: TraceEvent): void {
    const one = this.open.get(name) ?? this.beginByDoubt(name, event);
    one.sdown ??= event;
    one.odown ??= event;
  }

  private onTry(name: string, started: TraceEvent): void {
    const { node: sentinel } = started;
    const one = this.open.get(name) ?? this.begin(name, started);
    one.tries.push({
      sentinel,
      started,
      votes: 0,
      elected: null,
      chosen: null,
      aborted: null,
      isOver: false,
      newcomers: new Set(),
    });
  }

  /** Notes a Sentinel's step in its own try. */
  private onStep(name: string, event: TraceEvent, told: SentinelEvent): void {
    const one = this.list.findLast((each) => each.name === name);
    const attempt = one?.tries.findLast(({ sentinel }) => sentinel === event.node);
    if (one === undefined) return;
    if (told === '+vote-for-leader') return noteVote(one, event);
    if (attempt === undefined) return;
    if (told === '+elected-leader') attempt.elected = event;
    else if (told === '+selected-slave') onChosen(one, attempt, event);
    else if (told === '+promoted-slave') this.onWon(one, event);
    else if (told === '+slave-reconf-sent') one.told.add(num(event, 'subject'));
    else if (told === '+slave-reconf-done') one.following.add(num(event, 'subject'));
    else if (told === '+failover-end') one.reconfigured ??= event;
    else if (ABORTS[told] !== undefined) this.onAbort(one, attempt, event);
  }

  private onAbort(one: SentinelCase, attempt: SentinelTry, event: TraceEvent): void {
    attempt.aborted = event;
    attempt.isOver = true;
    const isMissed = (this.doubts.get(one.name)?.size ?? 0) > 0 || this.down.has(one.master);
    if (!isMissed && one.won === null) this.endReturned(one, event);
  }

  private onWon(one: SentinelCase, event: TraceEvent): void {
    one.won = event;
    this.open.delete(one.name);
    this.doubts.delete(one.name);
    this.watched.set(one.name, num(event, 'subject'));
  }

  private onSwitch(name: string, event: TraceEvent): void {
    this.doubts.get(name)?.delete(event.node);
    const to = num(event, 'to');
    const one = this.list.findLast((each) => each.name === name && each.won !== null);
    if (one?.won === undefined || num(one.won as TraceEvent, 'subject') !== to) return;
    one.switched.add(event.node);
    this.noteSpread(one, event);
  }

  private noteSpread(one: SentinelCase, event: TraceEvent): void {
    if (one.won === null || one.spread !== null) return;
    const isDone = [...this.sentinels].every(
      (node) => this.down.has(node) || one.switched.has(node),
    );
    if (isDone) one.spread = event;
  }

  /** From now on only the winner takes writes: clients whom the old master served until then never failed. */
  private onDemoted(event: TraceEvent): void {
    for (const one of this.list) {
      const isServed = !this.failing.has(this.shardOf[one.master] ?? -1);
      if (one.master === event.node && one.won !== null && isServed) one.recovered ??= event;
    }
  }

  /** Served once more by the master that is being lost: that was not the end of it. */
  private onClients(event: TraceEvent): void {
    if (event.kind === 'client.failing') this.failing.add(num(event, 'shard'));
    else this.failing.delete(num(event, 'shard'));
    for (const one of this.list) {
      if (this.shardOf[one.master] !== num(event, 'shard')) continue;
      if (event.kind === 'client.recovered') one.recovered ??= event;
      else if (one.won === null && one.returned === null) one.recovered = null;
      else if (isSoonAfter(one.recovered, event)) one.recovered = null;
    }
  }

  private beginByDoubt(name: string, event: TraceEvent): SentinelCase {
    const [first = event] = this.doubts.get(name)?.values() ?? [];
    const behind = this.bySeq(first.cause);
    const isFault = FAULT_BY_TRACE[behind?.kind ?? '']?.undoneBy !== undefined;
    const command = this.busy.get(num(first, 'subject'));
    const isBusy =
      command !== undefined && command.atUs + num(command, 'lastsUs') >= first.atUs - 1;
    const disk = this.disks.get(num(first, 'subject'));
    const fault = isFault ? behind : disk;
    return this.begin(name, isBusy ? command : (fault ?? first));
  }

  private begin(name: string, fault: TraceEvent): SentinelCase {
    const known = this.open.get(name);
    if (known !== undefined) return known;
    const one: SentinelCase = {
      name,
      master: this.watched.get(name) ?? -1,
      fault,
      sdown: null,
      odown: null,
      tries: [],
      won: null,
      told: new Set(),
      following: new Set(),
      reconfigured: null,
      switched: new Set(),
      spread: null,
      recovered: null,
      returned: null,
    };
    this.open.set(name, one);
    this.list.push(one);
    return one;
  }
}

/** Clients that miss a master as soon as it is a replica have not been served by the winner yet. */
const MISSING_US = 5_000_000;

function isSoonAfter(demotion: TraceEvent | null, { atUs }: TraceEvent): boolean {
  return demotion?.kind === 'role.replica' && atUs - demotion.atUs < MISSING_US;
}

/** Until now the old master alone can have served. */
function onChosen(one: SentinelCase, attempt: SentinelTry, event: TraceEvent): void {
  attempt.chosen = event;
  one.recovered = null;
}

/** Events about replicas and other Sentinels name the master, too. */
function isMasters({ facts }: TraceEvent): boolean {
  return String(facts['text']).startsWith('master ');
}

function noteVote({ tries }: SentinelCase, vote: TraceEvent): void {
  const epoch = num(vote, 'epoch');
  const attempt = tries.findLast(({ sentinel }) => sentinel === num(vote, 'candidate'));
  // One for an earlier try may be told only now.
  if (attempt?.aborted === null && epoch >= num(attempt.started, 'epoch')) attempt.votes++;
}
