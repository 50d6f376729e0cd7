/**
 * Which acknowledged writes of programs are lost, and why: the engine names writes and tells of losses by their place
 * in a replication history, and here the two are laid together. The newest `WRITES_MAX` are known by name.
 */
import type { NamedWrite, WriteNews } from '../../protocol/WriteNews.ts';
import type { WriteLossReason } from '../../protocol/Trace.ts';

type News<K extends WriteNews['kind']> = Extract<WriteNews, { kind: K }>;

export interface LostWrite extends NamedWrite {
  /** The node that acknowledged it. */
  readonly node: number;
  /** When it was executed, virtual ms. */
  readonly atMs: number;
  readonly reason: WriteLossReason;
}

const WRITES_MAX = 100_000;
const BYTES_MAX = 32 * 1024 * 1024;

export class WriteJournal {
  private news: WriteNews[] = [];
  private bytes = 0;

  add(news: readonly WriteNews[]): void {
    for (const one of news) {
      this.news.push(one);
      this.bytes += bytesOf(one);
    }
    // Each write may be followed by its loss; dropped by the half, so that dropping costs little.
    if (this.news.length > WRITES_MAX * 4 || this.bytes > BYTES_MAX * 2) this.dropOld();
  }

  /** Oldest first. @param latest what the engine would tell if it looked now */
  lost(latest: readonly WriteNews[]): readonly LostWrite[] {
    const all = [...this.news, ...latest];
    const singles = new Map<string, WriteLossReason>();
    const seconds = new Map<string, News<'secondLost'>[]>();
    for (const one of all) {
      if (one.kind === 'lost') singles.set(placeOf(one), one.reason);
      if (one.kind === 'secondLost')
        seconds.set(secondOf(one), [...(seconds.get(secondOf(one)) ?? []), one]);
    }
    return all.flatMap((one) => {
      if (one.kind !== 'acked') return [];
      const reason =
        singles.get(placeOf(one)) ??
        seconds.get(secondOf(one))?.find((loss) => covers(loss, one))?.reason;
      const { node, atMs } = one;
      return reason === undefined ? [] : one.writes.map((w) => ({ ...w, node, atMs, reason }));
    });
  }

  private dropOld(): void {
    let from = 0;
    for (const one of this.news) {
      if (this.news.length - from <= WRITES_MAX * 2 && this.bytes <= BYTES_MAX) break;
      this.bytes -= bytesOf(one);
      from++;
    }
    this.news = this.news.slice(from);
  }
}

function placeOf({ history, offset, atMs }: WriteNews): string {
  return `${history} ${offset} ${atMs}`;
}

function secondOf({ history, atMs }: WriteNews): string {
  return `${history} ${Math.floor(atMs / 1_000)}`;
}

function covers(loss: News<'secondLost'>, { offset, atMs }: News<'acked'>): boolean {
  const isHeld = loss.upTo > offset && atMs <= loss.untilMs;
  return offset <= loss.offset && atMs <= loss.atMs && !isHeld;
}

function bytesOf(news: WriteNews): number {
  let bytes = 0;
  if (news.kind === 'acked')
    for (const { argv } of news.writes) for (const word of argv) bytes += word.length;
  return bytes;
}
