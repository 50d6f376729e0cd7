/**
 * Tracks the connections that subscribe, block or wait at a killed or frozen master, until their
 * clients have moved. A client has moved when another connection takes up the same command or channel.
 */
import type { TappedConnection } from '../ClientTap.ts';
import { mayBeSameClient } from './clientIdentity.ts';
import { isSubscription, mayBlock, signaturesOf, usesData } from './commandKinds.ts';
import type { CommandListener, SeenCommand } from './CommandTap.ts';
import { maskKey } from './maskKey.ts';

const SIGNATURES_MAX = 10_000;

/** `probes` is a handshake, a PING or another command that a library may have sent by itself. */
export type Activity = 'subscribes' | 'blocks' | 'waits' | 'probes';

export interface Straggler {
  /** The first command that shows the activity. */
  readonly command: SeenCommand;
  readonly activity: Activity;
  readonly signatures: Set<string>;
  isOpen: boolean;
  /** Whether another connection has taken up its command, although this one is still open. */
  hasCounterpart: boolean;
}

export interface Shard {
  readonly victim: number;
  readonly replicas: readonly number[];
}

export class OldMasterClients implements CommandListener {
  private readonly shard: Shard;
  private readonly connections: ReadonlyMap<number, TappedConnection>;
  private readonly connectedAtStrike: ReadonlySet<TappedConnection>;
  private readonly byClient = new Map<TappedConnection, Straggler>();
  /** The signatures that each open connection has sent to another node. */
  private readonly takenUp = new Map<TappedConnection, Set<string>>();
  /** The subscribers and consumers that had moved, and have closed that connection too. */
  private readonly reconnecting: Straggler[] = [];
  /** The straggler whose subscription or blocking command each open connection has taken up. */
  private readonly successors = new Map<TappedConnection, Straggler>();
  private isRestarted = false;

  /** @param connections the tap's open connections, which it keeps up to date */
  constructor(shard: Shard, connections: ReadonlyMap<number, TappedConnection>) {
    this.shard = shard;
    this.connections = connections;
    this.connectedAtStrike = new Set(connections.values());
  }

  /** The connections whose clients are not known to have moved. */
  get stragglers(): readonly Straggler[] {
    return [...this.byClient.values()].filter((one) => !this.hasReconnected(one));
  }

  /** Whether the old master had further clients, and not all of them have connected to its shard again. */
  get hasUnseenClients(): boolean {
    const { lost, made } = this.countConnections(() => true);
    return lost > 1 && made < lost;
  }

  /** Begins again with the commands that clients have sent to the old master since its repair. */
  restartWith(commands: readonly SeenCommand[]): void {
    this.byClient.clear();
    this.isRestarted = true;
    for (const command of commands) this.add(command);
  }

  /** Whether some open connection has sent a straggler's command to another node. */
  isTakenUp({ signatures }: Straggler): boolean {
    return [...this.takenUp.values()].some((known) => !known.isDisjointFrom(signatures));
  }

  /** Whether a command shows that a connection is new to its work, and continues that of a straggler. */
  isReturnOf(straggler: Straggler, command: SeenCommand): boolean {
    const known = this.takenUp.get(command.client);
    return (
      mayBeSameClient(straggler.command.client, command.client) &&
      signaturesOf(command).some((one) => straggler.signatures.has(one) && !known?.has(one))
    );
  }

  onCommand(command: SeenCommand): void {
    if (command.client.node === this.shard.victim) this.add(command);
    else if (this.isServed(command)) this.takeUp(command);
  }

  /** The node may have answered one step of a handshake just before the fault. */
  onReply(client: TappedConnection): void {
    if (this.byClient.get(client)?.activity === 'probes') this.byClient.delete(client);
  }

  onClose(client: TappedConnection): void {
    this.takenUp.delete(client);
    const moved = this.successors.get(client);
    if (moved !== undefined) this.reconnecting.push(moved);
    this.successors.delete(client);
    const straggler = this.byClient.get(client);
    if (straggler === undefined) return;
    straggler.isOpen = false;
    if (straggler.hasCounterpart || straggler.activity === 'probes') this.byClient.delete(client);
  }

  /** Notes a command that the old master has not answered, or a subscription that it holds. */
  add(command: SeenCommand): void {
    const activity = activityOf(command);
    let straggler = this.byClient.get(command.client);
    if (straggler === undefined || (straggler.activity === 'probes' && activity !== 'probes')) {
      // A client that reconnects to the old master is still one client.
      const earlier = this.findClosed(command);
      if (earlier !== undefined) this.byClient.delete(earlier.command.client);
      const first = { ...command, atUs: earlier?.command.atUs ?? command.atUs };
      const isOpen = this.connections.has(command.client.conn);
      straggler = {
        command: first,
        activity,
        signatures: new Set(),
        isOpen,
        hasCounterpart: false,
      };
      this.byClient.set(command.client, straggler);
    }
    // A subscriber whose other commands succeed elsewhere has still not moved.
    if (activity === straggler.activity && activity !== 'probes')
      for (const signature of signaturesOf(command)) straggler.signatures.add(signature);
  }

  private findClosed(command: SeenCommand): Straggler | undefined {
    return [...this.byClient.values()].find((one) => !one.isOpen && this.isReturnOf(one, command));
  }

  /** A key is served only in the old master's shard, and a message or subscription by any node. */
  private isServed(command: SeenCommand): boolean {
    if (command.key === null) return usesData(command);
    const isAccepted = command.access !== 'none' || isSubscription(command);
    return isAccepted && this.shard.replicas.includes(command.client.node);
  }

  private takeUp(command: SeenCommand): void {
    const { client } = command;
    const known = this.takenUp.get(client) ?? new Set();
    if (activityOf(command) === 'waits') this.takeUpWait(command, known);
    else if (!this.successors.has(client)) this.takeUpStanding(command);
    this.takenUp.set(client, known);
    if (known.size >= SIGNATURES_MAX) return;
    for (const signature of signaturesOf(command)) known.add(signature).add(maskKey(signature));
  }

  /** A retry after a connection error may have a new ID in its key. */
  private takeUpWait(command: SeenCommand, known: ReadonlySet<string>): void {
    const waiting = [...this.byClient.values()].filter(({ activity }) => activity === 'waits');
    const masked = maskKey(signaturesOf(command)[0] ?? '');
    const isRetried = (one: Straggler): boolean =>
      this.isReturnOf(one, command) ||
      (!known.has(masked) &&
        mayBeSameClient(one.command.client, command.client) &&
        [...one.signatures].some((signature) => maskKey(signature) === masked));
    const closed = waiting.find((one) => !one.isOpen && isRetried(one));
    if (closed !== undefined) return void this.byClient.delete(closed.command.client);
    const open = waiting.find((one) => !one.hasCounterpart && this.isReturnOf(one, command));
    if (open !== undefined) open.hasCounterpart = true;
  }

  /** Each subscriber and each consumer needs a connection of its own. */
  private takeUpStanding(command: SeenCommand): void {
    const again = this.reconnecting.findIndex((one) => this.isReturnOf(one, command));
    const moved =
      (again < 0 ? undefined : this.reconnecting.splice(again, 1)[0]) ??
      this.findClosed(command) ??
      [...this.byClient.values()].find(
        (one) => !one.hasCounterpart && this.isReturnOf(one, command),
      );
    if (moved === undefined) return;
    this.successors.set(command.client, moved);
    moved.hasCounterpart = true;
    if (!moved.isOpen) this.byClient.delete(moved.command.client);
  }

  /** A client that has given up its command has moved, if the shard has as many new connections as it lost. */
  private hasReconnected({ activity, isOpen, command }: Straggler): boolean {
    if (isOpen || activity !== 'waits' || this.isRestarted) return false;
    const { lost, made } = this.countConnections((one) => mayBeSameClient(one, command.client));
    return made >= Math.max(1, lost);
  }

  private countConnections(isCounted: (one: TappedConnection) => boolean): {
    lost: number;
    made: number;
  } {
    const { victim, replicas } = this.shard;
    const lost = [...this.connectedAtStrike].filter((one) => one.node === victim && isCounted(one));
    const made = [...this.connections.values()].filter(
      (one) => replicas.includes(one.node) && !this.connectedAtStrike.has(one) && isCounted(one),
    );
    return { lost: lost.length, made: made.length };
  }
}

function activityOf(command: SeenCommand): Activity {
  if (isSubscription(command)) return 'subscribes';
  if (mayBlock(command.argv)) return 'blocks';
  return usesData(command) ? 'waits' : 'probes';
}
