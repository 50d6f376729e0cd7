/** Reconstructs the sentinel.conf lines for one master from a Sentinel's log. */
import type { Fact } from '../TextReading.ts';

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
  readonly #replicas = new Set<string>();
  readonly #down = new Set<string>();
  readonly #sentinels = new Map<string, string>();

  constructor(name: string) {
    this.#name = name;
  }

  moveTo(address: string): void {
    if (this.#address !== '') this.#replicas.add(this.#address);
    this.#address = address;
  }

  /** @param more the rest of the line: `quorum 2` for +monitor, `2/2` for +odown */
  note(event: string, address: string, more: string): void {
    this.#address = address;
    const stated = event === '+odown' ? /^\d+\/(\d+)/.exec(more)?.[1] : undefined;
    const monitored = event === '+monitor' ? /^(\d+)$/.exec(more)?.[1] : undefined;
    const quorum = stated ?? monitored;
    if (quorum !== undefined) this.#quorum = Number(quorum);
  }

  noteOther(event: string, role: string, { id, address }: Other): void {
    if (role === 'sentinel') this.#sentinels.set(id, address);
    else this.#replicas.add(address);
    if (event === '+sdown') this.#down.add(address);
    if (event === '-sdown') this.#down.delete(address);
  }

  get fact(): Fact {
    const [name, address] = [this.#name, this.#address.replace(' ', ':')];
    return this.#quorum === null
      ? { code: 'logWatches', params: { name, address } }
      : { code: 'logWatchesQuorum', params: { name, address, quorum: this.#quorum } };
  }

  /** Explains an aborted failover: the general reason, and the evidence in this log. */
  whyAborted(code: string, event: string, at: string): readonly Fact[] {
    const params = { name: this.#name, event, at };
    const isOfReplicas = code === 'abortNoGoodReplica';
    const down = [...this.#replicas].filter((one) => this.#down.has(one));
    if (!isOfReplicas) return [{ code, params }];
    if (this.#replicas.size === 0)
      return [
        { code, params },
        { code: 'logNoReplica', params },
      ];
    const replicas = down.join(', ').replaceAll(' ', ':').replaceAll(',:', ', ');
    return down.length === 0
      ? [{ code, params }]
      : [
          { code, params },
          { code: 'logReplicasDown', params: { replicas } },
        ];
  }

  get lines(): readonly string[] {
    const [name, isId] = [this.#name, /^[0-9a-f]{40}$/];
    const replicas = [...this.#replicas].filter((one) => one !== this.#address);
    const sentinels = [...this.#sentinels].filter(([id]) => isId.test(id));
    const hosts = [this.#address, ...replicas].map((address) => address.split(' ')[0] ?? '');
    const hasNames = hosts.some((host) => !/^[\d.]+$|:/.test(host));
    return [
      ...(hasNames ? ['sentinel resolve-hostnames yes'] : []),
      `sentinel monitor ${name} ${this.#address} ${this.#quorum ?? QUORUM}`,
      ...replicas.map((address) => `sentinel known-replica ${name} ${address}`),
      ...sentinels.map(([id, address]) => `sentinel known-sentinel ${name} ${address} ${id}`),
    ];
  }
}
