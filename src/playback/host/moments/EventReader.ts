/**
 * Decides which trace events are moments. Each decision depends only on earlier events, so a moment
 * never changes when the run goes on. An episode, in contrast, is revised as its failover proceeds.
 */
import type { Outage } from '../../../model/protocol/Availability.ts';
import { Electorate } from '../../../model/protocol/failover/Electorate.ts';
import { stateLeftBy } from '../../../model/protocol/faults/stateLeftBy.ts';
import type { Moment, MomentKind } from '../../../model/protocol/moments/Moment.ts';
import type { MomentScene } from '../../../model/protocol/moments/MomentScene.ts';
import type { ServedAgain } from '../../../model/protocol/moments/ServedAgain.ts';
import { TracedNetwork } from '../../../model/protocol/network/TracedNetwork.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import type { Note } from './Note.ts';
import type { NoteIndex } from './NoteIndex.ts';
import { isOutageOf, unionOfClients } from '../../../model/protocol/failover/outages.ts';

/** A failover or a sync that keeps repeating is listed this many times after each action. */
const REPEATS_MAX = 5;

/** A test for the kinds that `EventReader` needs, so that other events cost nothing. */
export const READ_KINDS =
  /^(?:fault\.|node\.(?:p?fail|started|exited|crashed)|sentinel\.event|failover\.(?:scheduled|started)|role\.master|repl\.(?:continue|fullresync)|slots\.owned|client\.failing|write\.lost)/;

type Details = Pick<Moment, 'detail' | 'count' | 'outageUs' | 'instance'> & {
  readonly master?: number;
};
/** A recovery has no trace event, and its `seq` is -1. */
type Origin = Pick<TraceEvent, 'seq' | 'atUs'> & Partial<TraceEvent>;

export class EventReader {
  readonly #index: NoteIndex;
  readonly #scene: MomentScene;
  readonly #outages: () => readonly Outage[];
  #voters: { readonly key: string; readonly electorate: Electorate } | undefined;

  constructor(index: NoteIndex, scene: MomentScene, outages: () => readonly Outage[]) {
    this.#index = index;
    this.#scene = scene;
    this.#outages = outages;
  }

  take(event: TraceEvent): void {
    const { kind, node, facts } = event;
    const subject = Number(facts['subject']);
    const master = Number(facts['master']);
    const isOfMaster = kind === 'sentinel.event' && String(facts['text']).startsWith('master ');
    switch (kind === 'sentinel.event' ? facts['event'] : kind) {
      case '+sdown':
        return isOfMaster ? this.#onSuspicion(event, subject) : undefined;
      case 'node.pfail':
        return this.#onSuspicion(event, subject);
      case '+odown':
      case 'node.fail':
        return this.#onFail(event, subject);
      case '-sdown':
      case 'node.pfailCleared':
      case 'node.failCleared':
        return this.#onCleared(event, subject);
      case 'failover.scheduled':
        return this.#note(event, 'candidate', node, { other: master });
      case 'failover.started':
        return this.#onElection(event, this.#masterBehind(node));
      case '+elected-leader':
        this.#note(event, 'candidate', node, { other: subject });
        // SENTINEL FAILOVER publishes this event without an election.
        return facts['forced'] ? undefined : this.#onElection(event, subject);
      case '+promoted-slave':
        return this.#onPromotion(event, this.#masterBehind(node), subject);
      case 'role.master':
        // A Sentinel's promotion counts once that Sentinel has seen it, as it does in an episode.
        return /^(?:sentinel|abortedFailover|reset)/.test(String(facts['by']))
          ? undefined
          : this.#onPromotion(event, Number(facts['replaced']), node);
      case 'repl.continue':
      case 'repl.fullresync':
        return this.#onSync(event, master);
      case 'slots.owned':
        return this.#onSlots(event, Number(facts['from']));
      case 'client.failing':
        return this.#onFailing(event, Number(facts['shard']));
      case 'write.lost':
        return this.#onLoss(event, Number(facts['shard']));
      default:
        return this.#onFault(event);
    }
  }

  #onFault(event: TraceEvent): void {
    const { kind, node, facts } = event;
    const leaves = stateLeftBy(event);
    // A fault that a typed command causes has no input of its own.
    const isTyped = this.#index.action?.kind === 'command';
    if (kind === 'fault.cut' || kind === 'fault.heal') {
      this.#note(event, 'network', -1, { event });
      const moment = kind === 'fault.cut' ? 'fault' : 'heal';
      if (isTyped) this.#show(event, moment, [-1], { detail: 'partition' });
    } else if (kind === 'node.started' || leaves === 'up') {
      const wasStopped = this.#index.isLatest('stopped', node, 'started');
      if (wasStopped) this.#note(event, 'started', node);
      if (wasStopped && isTyped) this.#show(event, 'heal', [node]);
    } else if (leaves !== undefined || kind === 'node.exited' || kind === 'node.crashed') {
      if (this.#index.isLatest('stopped', node, 'started')) return;
      const shard = this.#shardLedBy(node, event.atUs);
      this.#note(event, 'stopped', node, shard < 0 ? {} : { shard });
      if (isTyped && !/failedStart|removed/.test(String(facts['reason'])))
        this.#show(event, 'fault', [node], leaves === 'paused' ? { detail: 'pause' } : {});
    }
  }

  #onSuspicion(event: TraceEvent, master: number): void {
    const index = this.#index;
    if (index.isLatest('suspicion', master, 'cleared', 'promotion')) return;
    // A slow observer may still time out after the others have heard from the master again.
    const silentFromUs = event.atUs - Number(event.facts['silentMs'] ?? 0) * 1_000;
    const earlier = index.latest('suspicion', master);
    if (earlier && silentFromUs < earlier.atUs && !this.#hasStoppedSince(master, earlier)) return;
    if (index.isLatest('fail', master, 'cleared', 'promotion')) return;
    const shard = this.#shardLedBy(master, event.atUs);
    if (shard < 0 || this.#isReplaced(master, shard) || !this.#isCredible(event, master)) return;
    this.#show(event, 'suspicion', [master, event.node], {}, { shard });
  }

  #onFail(event: TraceEvent, master: number): void {
    // A node that was paused or partitioned may read a FAIL message long after it was sent.
    if (event.facts['via'] === 'message') return;
    if (this.#index.isLatest('fail', master, 'cleared', 'promotion', 'suspicion')) return;
    const shard = this.#shardLedBy(master, event.atUs);
    if (shard < 0 || this.#isReplaced(master, shard)) return;
    this.#show(event, 'fail', [master, event.node], {}, { shard });
  }

  #onCleared(event: TraceEvent, master: number): void {
    const index = this.#index;
    const isFailed = index.isLatest('fail', master, 'cleared');
    if (isFailed && event.kind === 'node.pfailCleared') return;
    if (isFailed || index.isLatest('suspicion', master, 'cleared'))
      this.#note(event, 'cleared', master);
  }

  #onElection(event: TraceEvent, master: number): void {
    if (master >= 0) this.#show(event, 'election', [master, event.node], { master });
  }

  #onPromotion(event: TraceEvent, master: number, successor: number): void {
    if (master < 0) return this.#show(event, 'promotion', [successor]);
    const shard = this.#shardLedBy(successor, event.atUs);
    const more = { other: successor, ...(shard >= 0 && { shard }) };
    this.#show(event, 'promotion', [master, successor], { master }, more);
  }

  #onSync(event: TraceEvent, master: number): void {
    // The replicas' first sync is a part of the run's start.
    if (master < 0 || this.#index.action === undefined) return;
    const detail = event.kind === 'repl.continue' ? 'partial' : 'full';
    this.#show(event, 'sync', [event.node, master], { master, detail });
  }

  /** A reshard hands over one slot after another, and only the first one is a moment. */
  #onSlots(event: TraceEvent, from: number): void {
    const { node, facts } = event;
    if (from < 0 || !/setslot|migration/.test(String(facts['reason']))) return;
    const earlier = this.#index.latest('migration', from);
    if (earlier?.other === node && this.#index.repeats('migration', from) > 0) return;
    this.#show(
      event,
      'migration',
      [from, node],
      { count: Number(facts['slots']) },
      { other: node },
    );
  }

  /**
   * The other shards of a cluster that was down recover a little later. They had no failure of their own,
   * so the failed master's recovery waits for them.
   */
  takeServed(served: ServedAgain): void {
    const { blocked, failures } = this.#index;
    const origin = { seq: -1, atUs: served.atUs };
    if (blocked.has(served.shard)) this.#note(origin, 'unblocked', served.shard);
    this.#noteServed(origin, served);
    const blockedUs = Math.max(-1, ...blocked.values());
    for (const [shard, { kind, node: master, other, outage, instance }] of failures) {
      if (kind !== 'served' || outage === undefined || blockedUs >= outage[0]) continue;
      const nodes = other === undefined ? [master] : [master, other];
      const details = {
        outageUs: outage[1] - outage[0],
        ...(other !== undefined && { master }),
        ...(instance !== undefined && { instance }),
      };
      this.#show(origin, 'recovery', nodes, details, { shard });
    }
  }

  #noteServed(origin: Origin, served: ServedAgain): void {
    const { shard, atUs, fromUs: failingUs, okUs, instance } = served;
    const failure = this.#index.failures.get(shard);
    if (failure === undefined || !isUnresolved(failure)) return;
    const { node, other } = failure;
    // A reply may still arrive from a master that has just stopped.
    if (other === undefined && this.#index.isLatest('stopped', node, 'started')) return;
    const outages = this.#outages();
    const isEnded = ({ shard: own, fromUs, toUs }: Outage): boolean =>
      own === shard && fromUs < atUs && toUs >= failingUs;
    // The first instance that recovers makes the moment, even if its own outage began later than another's.
    const ofAny = unionOfClients(outages).findLast(isEnded);
    if (ofAny === undefined || failure.atUs < ofAny.fromUs) return;
    const outage = outages.findLast((one) => isEnded(one) && isOutageOf(instance ?? 0, one)) ?? {
      fromUs: failingUs,
      toUs: atUs,
    };
    const endUs = okUs < 0 ? Math.min(outage.toUs, atUs) : okUs;
    const more = {
      shard,
      outage: [outage.fromUs, endUs] as const,
      ...(instance !== undefined && { instance }),
    };
    this.#note(origin, 'served', node, { ...more, ...(other !== undefined && { other }) });
  }

  #onFailing(event: TraceEvent, shard: number): void {
    const failure = this.#index.failures.get(shard);
    if (event.facts['error'] === 'CLUSTERDOWN' && !(failure && isUnresolved(failure)))
      this.#note(event, 'blocked', shard);
  }

  #onLoss(event: TraceEvent, shard: number): void {
    const master = this.#index.failures.get(shard)?.node ?? -1;
    this.#show(event, 'loss', [master], { count: Number(event.facts['writes']) });
  }

  #masterBehind(candidate: number): number {
    return this.#index.latest('candidate', candidate)?.other ?? -1;
  }

  #hasStoppedSince(node: number, { seq }: Note): boolean {
    return (this.#index.latest('stopped', node)?.seq ?? -1) > seq;
  }

  /** Returns the shard of which the node is a master at that time, or -1. */
  #shardLedBy(master: number, atUs: number): number {
    return this.#scene.successions.findIndex((periods) =>
      periods.some(({ node, fromUs, toUs }) => node === master && fromUs <= atUs && atUs <= toUs),
    );
  }

  /** A master that is down or partitioned keeps its role after its successor's promotion. */
  #isReplaced(master: number, shard: number): boolean {
    const index = this.#index;
    const promotion = index.latest('promotion', master);
    if (promotion?.other === undefined) return false;
    const last = this.#scene.successions[shard]?.findLast(({ node }) => node === master);
    return (last?.fromUs ?? 0) < promotion.atUs && !index.isLatest('started', master, 'promotion');
  }

  /** A node on the minority side of a partition suspects every master on the other side. */
  #isCredible({ kind, node, atUs }: TraceEvent, master: number): boolean {
    const { network } = this.#index;
    if (network.length === 0 || this.#index.isLatest('stopped', master, 'started')) return true;
    const { machineOf, sentinels, successions } = this.#scene;
    const isOfSentinel = kind === 'sentinel.event';
    const voters = isOfSentinel
      ? sentinels
      : successions.flatMap((all) => all.findLast(({ fromUs }) => fromUs <= atUs)?.node ?? []);
    const key = `${network.length} ${voters.join()}`;
    if (this.#voters?.key !== key) {
      const traced = new TracedNetwork(machineOf);
      for (const one of network) traced.take(one);
      const electorate = new Electorate(traced.reachability, isOfSentinel ? 'data' : 'bus', voters);
      this.#voters = { key, electorate };
    }
    const { electorate } = this.#voters;
    return !electorate.isCutOff(node) || electorate.isCutOff(master);
  }

  #note({ seq, atUs }: Origin, kind: Note['kind'], node: number, more?: Partial<Note>): void {
    this.#index.add({ seq, atUs, kind, node, ...more });
  }

  /** @param nodes the subject, which may be -1, and then the other nodes that take part */
  #show(
    event: Origin,
    kind: MomentKind,
    nodes: readonly number[],
    { master, ...details }: Details = {},
    more?: Partial<Note>,
  ): void {
    const { names } = this.#scene;
    const [node = -1] = nodes;
    const moment = {
      kind,
      subject: names[node] ?? '',
      atUs: event.atUs,
      nodes: nodes.flatMap((one) => names[one] ?? []),
      ...(master !== undefined && { master: names[master] ?? '' }),
      ...(event.kind === 'sentinel.event' && { detail: 'sentinel' as const }),
      ...details,
    };
    const isShown = kind === 'loss' || this.#index.repeats(kind, node) < REPEATS_MAX;
    this.#note(event, kind, node, { ...more, ...(isShown && { moment }) });
  }
}

function isUnresolved({ kind }: Note): boolean {
  return kind !== 'served' && kind !== 'recovery';
}
