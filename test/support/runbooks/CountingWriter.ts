import { ask, findAnnounced, listMasters, shardNodes, type Send, type Testbed } from './Testbed.ts';

const HASH_TAGS: Readonly<Record<string, string>> = { A: '{b}', B: '{c}', C: '{a}' };

/** Writes new keys to one shard, one at a time, and records which writes were acknowledged. */
export class CountingWriter {
  readonly acknowledged: string[] = [];
  target: string;
  isStopped = false;
  readonly #testbed: Testbed;
  readonly #shard: string;
  readonly #isSticky: boolean;
  #serial = 0;
  #isWaiting = false;
  #needsAddress = false;

  /** @param isSticky whether it asks a Sentinel only after an error, rather than before each write */
  constructor(testbed: Testbed, shard: string, isSticky = true) {
    this.#testbed = testbed;
    this.#shard = shard;
    this.#isSticky = isSticky;
    this.target = shard;
    testbed.addClient(this);
  }

  copyTo(testbed: Testbed): CountingWriter {
    const copy = new CountingWriter(testbed, this.#shard, this.#isSticky);
    copy.acknowledged.push(...this.acknowledged);
    copy.target = this.target;
    copy.#serial = this.#serial;
    copy.#isWaiting = this.#isWaiting;
    copy.#needsAddress = this.#needsAddress;
    return copy;
  }

  onTick(send: Send): void {
    if (this.#isWaiting || this.isStopped) return;
    this.#isWaiting = true;
    if (this.#needsAddress) send('S2', ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster']);
    else send(this.target, ['SET', this.#key, '1']);
  }

  onReply(reply: string): void {
    this.#isWaiting = false;
    if (!this.#needsAddress) return this.#onWriteReply(reply);
    this.target = findAnnounced(this.#testbed, reply) ?? this.target;
    this.#needsAddress = false;
  }

  /** A write is lost unless every master of the shard has it. */
  async countLost(): Promise<number> {
    const keys = [...this.acknowledged];
    const masters = await listMasters(this.#testbed, this.#shard);
    if (masters.length === 0) throw new Error(`shard ${this.#shard} has no master`);
    let lost = 0;
    for (const master of masters) {
      const reply = await ask(this.#testbed, master, `EXISTS ${keys.join(' ')}`);
      const kept = /^\(integer\) (\d+)/.exec(reply)?.[1];
      if (kept === undefined) throw new Error(`${master} cannot count its keys: ${reply}`);
      lost = Math.max(lost, keys.length - Number(kept));
    }
    return lost;
  }

  get #key(): string {
    return `${HASH_TAGS[this.#shard]}${Number(this.#isSticky)}:${this.#serial}`;
  }

  #onWriteReply(reply: string): void {
    const { deployment } = this.#testbed;
    const isOk = reply.trim() === 'OK';
    if (isOk) this.acknowledged.push(this.#key);
    else if (deployment.mode === 'cluster')
      this.target = shardNodes(deployment, this.#shard).find((one) => one !== this.target) ?? '';
    this.#needsAddress = deployment.mode === 'sentinel' && !(isOk && this.#isSticky);
    this.#serial++;
  }
}
