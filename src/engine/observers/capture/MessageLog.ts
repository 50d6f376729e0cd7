/** The messages of a capture: assigns their IDs and groups, and links replies to requests. */
import type { CapturedMessage, MessageContent, MessageGroup } from '../../../protocol/Capture.ts';
import type { Writable } from '../../cluster/heartbeats.ts';
import type { Arrival } from './Arrival.ts';

export type Entry = Writable<CapturedMessage>;
type Type = MessageContent['type'];

/** A group has room for the requests and votes of one election among 512 masters. */
const GROUP_MAX = 1_200;
/** The number of earlier messages between two nodes that are searched for a reply's request. */
const SEARCHED_MAX = 32;

/** For each type of message, the types that it can answer on the same connection. */
const ANSWERS: Readonly<Partial<Record<Type, readonly Type[]>>> = {
  pong: ['ping', 'meet'],
  vote: ['vote-request'],
  'down-reply': ['down-query', 'vote-request'],
  handshake: ['handshake', 'psync'],
  psync: ['handshake'],
  'psync-reply': ['psync'],
  rdb: ['psync'],
};

export class MessageLog {
  readonly entries: Entry[] = [];
  readonly omitted: Partial<Record<MessageGroup, number>> = {};
  private readonly counts: Partial<Record<MessageGroup, number>> = {};
  private readonly ids = new Set<string>();
  private readonly recent = new Map<string, readonly Entry[]>();
  private readonly reports = new Set<string>();
  private readonly hellos = new Map<string, string>();

  /** @param connection distinguishes the connections between the same two nodes */
  add(
    { from, to, sentUs }: Arrival,
    content: MessageContent,
    endUs: number,
    connection: string,
  ): Entry {
    const group = this.groupOf(`${from}/${to}`, content);
    const request = this.recent
      .get(`${to}/${from}/${connection}`)
      ?.findLast(
        (one) =>
          one.delivery === 'delivered' &&
          one.endUs <= sentUs &&
          ANSWERS[content.type]?.includes(one.type),
      );
    const base = `${sentUs}_${from}_${to}_${content.type}`;
    let id = base;
    for (let copy = 1; this.ids.has(id); copy++) id = `${base}_${copy}`;
    const entry: Entry = {
      ...content,
      id,
      group,
      from,
      to,
      sentUs,
      endUs,
      delivery: 'inFlight',
      heldUs: -1,
      answers: request?.id ?? null,
      faultAtUs: -1,
    };
    const key = `${from}/${to}/${connection}`;
    this.recent.set(key, [...(this.recent.get(key) ?? []).slice(-SEARCHED_MAX), entry]);
    const count = (this.counts[group] = (this.counts[group] ?? 0) + 1);
    if (count > GROUP_MAX) this.omitted[group] = count - GROUP_MAX;
    else {
      this.ids.add(id);
      this.entries.push(entry);
    }
    return entry;
  }

  /** Separates the heartbeats that carry a master's new failure report or a new configuration. */
  private groupOf(pair: string, { type, group, suspects, lines }: MessageContent): MessageGroup {
    if (type === 'hello') return this.isNewHello(pair, lines) ? 'config' : group;
    const known = this.reports.size;
    if (lines[0] === 'flags: master')
      for (const node of suspects) this.reports.add(`${pair}/${node}`);
    return group === 'heartbeats' && this.reports.size > known ? 'fail' : group;
  }

  /** A hello ends with the master's name, IP address, port and configuration epoch. */
  private isNewHello(pair: string, lines: readonly string[]): boolean {
    const [name, ...config] =
      lines
        .find((line) => /^publish /i.test(line))
        ?.split(',')
        .slice(4) ?? [];
    const before = this.hellos.get(`${pair}/${name}`);
    this.hellos.set(`${pair}/${name}`, config.join());
    return before !== undefined && before !== config.join();
  }
}
