/** Follows one master through a Sentinel's log: its sentinel.conf lines, and what is down at the end. */
import type { UnreachableNode } from '../reachability/PingOutcome.ts';
import { addressInDirective, addressText } from '../topology/ReportedAddress.ts';
import { peerParams } from './peerParams.ts';
import { about, fact, type Fact } from '../TextReading.ts';
import { Discoveries } from './Discoveries.ts';
import type { LogEntry } from './logEntries.ts';
import { SelfDemotion } from './SelfDemotion.ts';

interface Other {
  /** A Sentinel's ID, or a replica's address. */
  readonly id: string;
  readonly address: string;
}

/** The most common quorum, assumed when the log does not give one. */
const QUORUM = 2;

export class LoggedMaster {
  readonly #name: string;
  #address = '';
  #quorum: number | null = null;
  /** The last event about the master's state. */
  #state = '';
  #stateLine = 0;
  readonly #replicas = new Set<string>();
  /** The replicas and Sentinels that are marked as down, by their address. */
  readonly #down = new Map<string, { readonly isSentinel: boolean; readonly line: number }>();
  readonly #sentinels = new Map<string, string>();
  readonly #discoveries = new Discoveries();
  readonly #selfDemotion: SelfDemotion;

  constructor(name: string) {
    this.#name = name;
    this.#selfDemotion = new SelfDemotion(name);
  }

  moveTo(address: string, former: string, entry: LogEntry): void {
    this.#selfDemotion.noteSwitch(former, entry.line);
    this.#discoveries.noteSwitch(entry);
    if (this.#address !== '') this.#replicas.add(this.#address);
    this.#address = address;
    this.#state = '';
    // The Sentinel starts to monitor the replicas anew, and marks those again that are still down.
    for (const [one, { isSentinel }] of this.#down) if (!isSentinel) this.#down.delete(one);
  }

  /** @param more the rest of the line: `quorum 2` for +monitor, `2/2` for +odown */
  note(event: string, address: string, more: string, line: number): void {
    this.#address = address;
    this.#selfDemotion.noteMaster(event, more, line);
    if (event === '+monitor' || event === '+reset-master') this.#discoveries.noteStart();
    const stated = event === '+odown' ? /^\d+\/(\d+)/.exec(more)?.[1] : undefined;
    const monitored = event === '+monitor' ? /^(\d+)$/.exec(more)?.[1] : undefined;
    const quorum = stated ?? monitored;
    if (quorum !== undefined) this.#quorum = Number(quorum);
    if (event === '+monitor' || event === '+reset-master') this.#down.clear();
    if (/^(?:[+-]sdown|\+odown|\+monitor|\+reset-master)$/.test(event))
      [this.#state, this.#stateLine] = [event, line];
  }

  noteOther(event: string, role: string, { id, address }: Other, entry: LogEntry): void {
    const { line } = entry;
    if (role === 'slave') this.#discoveries.note(event, address, entry);
    if (role === 'slave') this.#selfDemotion.noteReplica(event, address, this.#address, line);
    if (role === 'sentinel') this.#sentinels.set(id, address);
    else this.#replicas.add(address);
    if (event === '+sdown') this.#down.set(address, { isSentinel: role === 'sentinel', line });
    if (/^(?:-sdown|\+sentinel|\+reboot)$/.test(event)) this.#down.delete(address);
  }

  get facts(): readonly Fact[] {
    const name = this.#name;
    const address = this.#address.replace(' ', ':');
    const watches =
      this.#quorum === null
        ? fact('logWatches', { name, address })
        : fact('logWatchesQuorum', { name, address, quorum: this.#quorum });
    if (!/^\+[so]down$/.test(this.#state)) return [watches, ...this.#selfDemotion.facts];
    const params = { name, address, ...peerParams(address) };
    const down =
      this.#state === '+sdown'
        ? fact('logNoQuorum', params, 'warning')
        : fact('logMasterDown', params, 'error');
    const suspects = suspectAt(this.#address, 'master');
    return [
      watches,
      ...this.#selfDemotion.facts,
      { ...about(down, name, this.#stateLine), suspects },
    ];
  }

  /** Reports the replicas and the Sentinels that are still marked as down at the end of the log. */
  get othersDown(): readonly Fact[] {
    return (['sentinel', 'replica'] as const).flatMap((role) => {
      const down = [...this.#down].filter(
        ([address, one]) => one.isSentinel === (role === 'sentinel') && address !== this.#address,
      );
      const suspects = down.flatMap(([address]) =>
        suspectAt(address, role).map((one) => ({ ...one, ...this.#discoveries.factsOf(address) })),
      );
      if (suspects.length === 0) return [];
      const nodes = suspects.map(({ address }) => address).join(', ');
      const params = peerParams(suspects[0]?.address);
      const found =
        role === 'sentinel'
          ? fact('logSentinelsDown', { ...params, sentinels: nodes }, 'warning')
          : fact('logReplicasDown', { ...params, replicas: nodes }, 'warning');
      return [{ ...about(found, this.#name, down.at(-1)?.[1].line), suspects }];
    });
  }

  /** The line that shows the master to be reachable again, or 0. */
  get recoveryLine(): number {
    return this.#state === '-sdown' ? this.#stateLine : 0;
  }

  get assumptions(): readonly Fact[] {
    const quorum =
      this.#quorum === null ? [fact('assumeQuorum', { name: this.#name, quorum: QUORUM })] : [];
    return [...quorum, fact('assumeInSync')];
  }

  /** Explains an aborted failover: the general reason, and the evidence in this log. */
  whyAborted(code: string, event: string, { at, line }: LogEntry): readonly Fact[] {
    const master = addressText(addressInDirective(this.#address)) ?? '';
    const params = { name: this.#name, master, event, loggedAt: at };
    const aborted = about(fact(code, params, 'error'), this.#name, line);
    const knowsNone = code === 'abortNoGoodReplica' && this.#replicas.size === 0;
    return knowsNone ? [aborted, fact('logNoReplica', params)] : [aborted];
  }

  get lines(): readonly string[] {
    const name = this.#name;
    const isId = /^[0-9a-f]{40}$/;
    const replicas = [...this.#replicas].filter((one) => one !== this.#address);
    // A Sentinel that restarted without its file has a new ID at the same address.
    const latest = new Map([...this.#sentinels].map(([id, address]) => [address, id]));
    const sentinels = [...latest].filter(([, id]) => isId.test(id));
    return [
      `sentinel monitor ${name} ${this.#address} ${this.#quorum ?? QUORUM}`,
      ...replicas.map((address) => `sentinel known-replica ${name} ${address}`),
      ...sentinels.map(([address, id]) => `sentinel known-sentinel ${name} ${address} ${id}`),
    ];
  }
}

/** @param logged the address as `host port` */
function suspectAt(logged: string, role: UnreachableNode['role']): readonly UnreachableNode[] {
  const parsed = addressInDirective(logged);
  const address = parsed.port === null ? null : addressText(parsed);
  return address === null ? [] : [{ address, role }];
}
