/**
 * Reads a run's Cluster failovers from its trace. Each failure of a master is recorded as one case.
 *
 * A case begins with the fault that makes a master unresponsive: a kill, pause or power failure, a
 * partition that leaves it in the minority, or a command that outlasts the node timeout. If no such
 * fault explains a FAIL, it begins with the first PFAIL. It then collects the later events about
 * that master.
 */
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import type { NodeIndex } from '../../../../model/protocol/WorldInput.ts';
import { TracedNetwork } from '../../../../model/protocol/network/TracedNetwork.ts';
import type { BySeq } from './chainOf.ts';
import { ElectionAttempts } from './ElectionAttempts.ts';
import { PendingPfails } from './PendingPfails.ts';
import { newCase, notePfail, type FailoverCase } from './FailoverCase.ts';
import {
  commandBehind,
  noteBusy,
  noteFree,
  diskBehind,
  isIsolatedFrom,
  isPartitionedFromMajority,
  linkFaultBehind,
  num,
  type ActiveFaults,
  type NodePlacement,
} from '../causes/activeFaults.ts';
import { stateLeftBy } from '../../../../model/protocol/faults/stateLeftBy.ts';
import { shardOfCase } from './shardOfCase.ts';
import { replicasIn } from './raceOf.ts';
import type { Shards } from '../../kernel/Shards.ts';

export class FailoverCases {
  readonly list: FailoverCase[] = [];
  private readonly scene: ActiveFaults;
  private readonly pfails: PendingPfails;
  /** The FAIL messages that arrived after the failure that they report had ended. */
  private readonly lateFails: PendingPfails;
  /** Number of nodes that must accept the new master before a failover is complete. */
  private readonly members: number;
  /** The failovers that each node has won. */
  private readonly wins = new Map<NodeIndex, FailoverCase[]>();
  /** The record of each master's unfinished failover. */
  private readonly open = new Map<NodeIndex, FailoverCase>();
  private readonly attempts = new ElectionAttempts(this.open);

  /**
   * @param initialMasters nodes that own slots before the first event
   * @param newcomers nodes added to the running cluster, which need to accept a new master only
   *   after they have started
   */
  constructor(
    { isServer, machineOf }: NodePlacement,
    initialMasters: Iterable<NodeIndex>,
    bySeq: BySeq,
    newcomers: Iterable<NodeIndex> = [],
  ) {
    this.pfails = new PendingPfails(isServer.length, bySeq);
    this.lateFails = new PendingPfails(isServer.length, bySeq);
    this.members = isServer.filter(Boolean).length;
    this.scene = {
      isServer,
      masters: new Set(initialMasters),
      down: new Set(newcomers),
      linkFaults: new Map(),
      linkHistory: new Map(),
      disks: new Map(),
      busy: new Map(),
      network: new TracedNetwork(machineOf),
      electorates: new Map(),
    };
  }

  take(event: TraceEvent, shards: Shards): void {
    const leaves = stateLeftBy(event);
    if (leaves !== undefined) return leaves === 'up' ? this.onUp(event) : this.onDown(event);
    switch (event.kind) {
      case 'node.exited':
      case 'node.crashed':
        return this.onDown(event);
      case 'fault.cut':
        return this.onCut(event);
      case 'fault.slow':
      case 'fault.lossy':
        return this.noteLinkFault(event);
      case 'fault.diskFull':
      case 'fault.diskSlow':
        this.scene.disks.set(event.node, event);
        return;
      case 'fault.diskFree':
        this.scene.disks.delete(event.node);
        return;
      case 'fault.heal':
        return this.onHeal(event);
      case 'node.started':
        this.scene.down.delete(event.node);
        return;
      case 'node.busy':
        return noteBusy(this.scene.busy, event);
      case 'node.free':
        return noteFree(this.scene.busy, event);
      case 'role.master':
      case 'role.replica':
        return this.setMaster(event.node, event.kind === 'role.master');
      default:
        return this.takeConsequence(event, shards);
    }
  }

  /** The command that is blocking a node at this time, if any. */
  commandAt(node: NodeIndex, nowUs: number): string | undefined {
    const command = this.scene.busy.get(node);
    const isOver = command === undefined || command.atUs + num(command, 'lastsUs') <= nowUs;
    return isOver ? undefined : String(command.facts['command']);
  }

  private setMaster(node: NodeIndex, isMaster: boolean): void {
    const { masters, electorates } = this.scene;
    if (masters.has(node) === isMaster) return;
    if (isMaster) masters.add(node);
    else masters.delete(node);
    electorates.clear();
  }

  private takeConsequence(event: TraceEvent, shards: Shards): void {
    switch (event.kind) {
      case 'node.pfail':
        return this.onPfail(event);
      case 'node.fail':
        return this.onFail(event);
      case 'node.pfailCleared':
      case 'node.failCleared':
        return this.onCleared(event);
      case 'failover.scheduled':
        return this.onScheduled(event);
      case 'failover.rankRaised':
      case 'failover.rescheduled':
      case 'failover.started':
      case 'failover.voteCounted':
        return this.attempts.onProgress(event);
      case 'failover.blocked':
        return this.attempts.onBlocked(event);
      case 'failover.denied':
        return this.attempts.onDenied(event);
      case 'failover.ordered':
        // With TAKEOVER, the replica is promoted at once, without an election.
        return event.facts['how'] === 'takeover' ? this.onWon(event) : undefined;
      case 'failover.won':
        return this.onWon(event);
      case 'slots.taken':
        return this.onAccepted(event);
      case 'client.failing':
        return this.onFailing(event, shards);
      case 'client.recovered':
        return this.onRecovered(event, shards);
      default:
    }
  }

  private onDown(event: TraceEvent): void {
    this.scene.down.add(event.node);
    this.open.get(event.node)?.outdated.clear();
    if (this.scene.masters.has(event.node)) this.begin(event.node, event);
    for (const one of this.list) this.noteSpread(one, event);
  }

  private onUp(event: TraceEvent): void {
    this.scene.down.delete(event.node);
    this.endUnnoticed(event.node, event);
    for (const one of this.open.values())
      if (one.suspecting.has(event.node) && !this.scene.down.has(one.master))
        one.outdated.add(event.node);
    // A node's PFAIL and FAIL flags are saved in nodes.conf and survive a restart, so clear them
    // only if the node lost its files.
    if (event.facts['files'] === 'lost')
      for (const master of this.open.keys()) this.onPfailCleared(master, event);
  }

  /** Opens a failover record for each master that the partition separates from the majority. */
  private onCut(event: TraceEvent): void {
    this.noteLinkFault(event);
    if (this.scene.network.take(event)) this.scene.electorates.clear();
    for (const master of this.scene.masters)
      if (!this.open.has(master) && isPartitionedFromMajority(this.scene, master))
        this.begin(master, event);
  }

  private noteLinkFault(event: TraceEvent): void {
    this.scene.linkFaults.set(num(event, 'fault'), event);
    this.scene.linkHistory.set(event.seq, event);
  }

  private onHeal(event: TraceEvent): void {
    const fault = num(event, 'fault');
    if (fault < 0) this.scene.linkFaults.clear();
    else this.scene.linkFaults.delete(fault);
    if (this.scene.network.take(event)) this.scene.electorates.clear();
    for (const master of this.open.keys())
      if (!isPartitionedFromMajority(this.scene, master) && !this.scene.down.has(master))
        this.endUnnoticed(master, event);
  }

  /**
   * Closes the failover record of a master that returned before any node marked it PFAIL. The flag
   * of an isolated node does not count, because it cannot cause the master to be marked FAIL.
   */
  private endUnnoticed(master: NodeIndex, event: TraceEvent): void {
    const one = this.open.get(master);
    if (one === undefined) return;
    if (event.node === master || one.lastResponse === null) one.lastResponse = event;
    const isUnnoticed = [...one.suspecting].every((node) =>
      isIsolatedFrom(this.scene, node, master),
    );
    if (one.fail === null && isUnnoticed) this.endReturned(one, event);
  }

  private endReturned(one: FailoverCase, event: TraceEvent): void {
    one.returned = event;
    this.open.delete(one.master);
  }

  private onPfail(event: TraceEvent): void {
    const subject = num(event, 'subject');
    const one =
      this.open.get(subject) ??
      this.beginByCommand(subject, event) ??
      this.beginByLink(subject, event);
    // A single PFAIL is often a false alarm, so it counts only if it leads to a FAIL.
    if (one === null) return this.pfails.add(subject, event);
    notePfail(one, event);
  }

  private onFail(event: TraceEvent): void {
    const subject = num(event, 'subject');
    if (!this.scene.masters.has(subject)) return;
    // A node that was paused or partitioned may read a FAIL message long after it was sent.
    if (event.facts['via'] === 'message' && !this.open.get(subject)?.fail)
      return this.lateFails.add(subject, event);
    const one =
      this.open.get(subject) ??
      this.reopenReplaced(subject, event) ??
      this.beginAtPfail(subject, event);
    one.suspecting.add(event.node);
    one.fail ??= event;
  }

  /**
   * Handles a cleared PFAIL or FAIL flag. If all nodes clear their flags before an election is won,
   * the master has recovered.
   */
  private onCleared(event: TraceEvent): void {
    const subject = num(event, 'subject');
    this.pfails.clear(subject, event.node);
    this.lateFails.clear(subject, event.node);
    this.onPfailCleared(subject, event);
  }

  private onPfailCleared(master: NodeIndex, event: TraceEvent): void {
    const one = this.open.get(master);
    if (one === undefined || !one.suspecting.delete(event.node)) return;
    if (one.won !== null || this.scene.down.has(master)) return;
    one.lastResponse = event;
    const isHarmless = (node: NodeIndex): boolean =>
      one.fail === null && (this.scene.down.has(node) || isIsolatedFrom(this.scene, node, master));
    for (const node of one.suspecting) if (!isHarmless(node)) return;
    this.endReturned(one, event);
  }

  /** A late FAIL message continues or starts a failover only if a replica acts on it. */
  private takeLateFails(master: NodeIndex): void {
    // A FAIL from before the present fault is about an earlier failure.
    const sinceUs = this.open.get(master)?.fault.atUs ?? 0;
    const fails = this.lateFails.take(master).filter(({ atUs }) => atUs >= sinceUs);
    const [first] = fails;
    if (first === undefined || !this.scene.masters.has(master)) return;
    const last = this.list.findLast((each) => each.master === master);
    const one =
      this.open.get(master) ??
      (last?.fail ? this.reopen(master, last.fault) : null) ??
      this.begin(master, first);
    for (const { node } of fails) one.suspecting.add(node);
    one.fail ??= first;
  }

  private onScheduled(event: TraceEvent): void {
    this.takeLateFails(num(event, 'master'));
    const one = this.open.get(num(event, 'master'));
    if (one !== undefined) this.attempts.add(one, event);
  }

  private onWon(event: TraceEvent): void {
    const master = num(event, 'master');
    const one = this.open.get(master);
    this.setMaster(master, false);
    if (one === undefined) return;
    one.won = event;
    one.stoppedAtWin = replicasIn(one).filter((node) => this.scene.down.has(node));
    one.accepted.add(event.node);
    this.open.delete(master);
    this.wins.set(event.node, [...(this.wins.get(event.node) ?? []), one]);
    this.noteSpread(one, event);
  }

  private onAccepted(event: TraceEvent): void {
    // A node that receives slots counts as a master from now on, even if it was added manually.
    const winner = num(event, 'to');
    this.setMaster(winner, true);
    for (const one of this.wins.get(winner) ?? []) {
      // A node that first learns that the old master is a replica has no owner for its slots.
      const from = num(event, 'from');
      if (one.spread !== null || (from !== one.master && from >= 0)) continue;
      one.accepted.add(event.node);
      one.lastAccepted = event;
      this.noteSpread(one, event);
    }
  }

  /** Records the point at which every running node has accepted the new master. */
  private noteSpread(one: FailoverCase, event: TraceEvent): void {
    if (one.won === null || one.spread !== null) return;
    const { isServer, down } = this.scene;
    if (one.accepted.size + down.size < this.members) return;
    const isSpread = isServer.every(
      (counts, node) => !counts || down.has(node) || one.accepted.has(node),
    );
    if (isSpread) one.spread = one.lastAccepted ?? event;
  }

  /**
   * Handles clients that start failing again. Any earlier recovery of these clients through the old
   * master is discarded.
   */
  private onFailing(event: TraceEvent, shards: Shards): void {
    const shard = num(event, 'shard');
    for (const one of this.open.values())
      if (shardOfCase(shards, one) === shard) one.recovered = null;
  }

  private onRecovered(event: TraceEvent, shards: Shards): void {
    const shard = num(event, 'shard');
    for (const one of this.list)
      if (one.recovered === null && shardOfCase(shards, one) === shard) one.recovered = event;
  }

  /**
   * Opens a failover record for a PFAIL that was caused by a network fault rather than by a fault
   * on the node.
   */
  private beginByLink(subject: NodeIndex, suspicion: TraceEvent): FailoverCase | null {
    if (!this.scene.masters.has(subject)) return null;
    const fault = linkFaultBehind(this.scene, subject, suspicion);
    return fault === undefined ? null : (this.reopen(subject, fault) ?? this.begin(subject, fault));
  }

  /**
   * Reopens a failover record that was closed because its fault healed before any timeout expired.
   * Called when a node marks the master PFAIL anyway.
   */
  private reopen(master: NodeIndex, fault: TraceEvent): FailoverCase | null {
    const one = this.list.findLast((each) => each.master === master && each.fault === fault);
    if (one === undefined || one.won !== null) return null;
    one.returned = null;
    this.open.set(master, one);
    return one;
  }

  /** Reopens the record of a master that restarted in time, but without its files. */
  private reopenReplaced(master: NodeIndex, fail: TraceEvent): FailoverCase | null {
    const last = this.list.findLast((each) => each.master === master);
    return last && fail.facts['via'] === 'newId' ? this.reopen(master, last.fault) : null;
  }

  private beginByCommand(subject: NodeIndex, suspicion: TraceEvent): FailoverCase | null {
    if (!this.scene.masters.has(subject)) return null;
    const command = commandBehind(this.scene, subject, suspicion);
    return command === undefined ? null : this.begin(subject, command);
  }

  private beginAtPfail(subject: NodeIndex, fail: TraceEvent): FailoverCase {
    const pfails = this.pfails.take(subject);
    const one = this.begin(subject, diskBehind(this.scene, subject) ?? pfails[0] ?? fail);
    for (const pfail of pfails) notePfail(one, pfail);
    return one;
  }

  private begin(master: NodeIndex, fault: TraceEvent): FailoverCase {
    const known = this.open.get(master);
    if (known !== undefined) return known;
    const one = newCase(master, fault);
    this.open.set(master, one);
    this.list.push(one);
    return one;
  }
}
