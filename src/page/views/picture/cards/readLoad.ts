/** The subject "load": CPU, memory, hot keys, evictions and stale reads. */
import { formatBytes, formatInteger } from '../../../../model/base/formatQuantity.ts';
import { countFailures } from '../../../../model/protocol/metrics/requestShares.ts';
import type { TrafficSecond } from '../../../../model/protocol/ClientsSummary.ts';
import type { LoadSummary, MemoryUse, NodeLoad } from '../../../../model/protocol/Load.ts';
import { Rank, type Card, type CardLine, type GaugeLine, type LoadModel } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { say, sayCount, type Phrase } from './Phrase.ts';
import { toRankedPhrases } from './readBadges.ts';
import { textLine } from './readData.ts';

type Content = Pick<Card, 'badges' | 'lines'>;

/** Changes the subject of a running server's card. Faults, unsafe writes and lag stay on it. */
export function withLoad(moment: CardsMoment, node: number, content: Content): Content {
  const own = moment.load?.nodes.find((one) => one.node === node);
  if (moment.load === undefined || own === undefined || !moment.isRunning(node)) return content;
  const { isMaster } = moment.factsOf(node);
  const { isOverloaded, staleReadsPerSecond: stale } = own;
  const rate = sayCount(isMaster ? 'cards.serves' : 'cards.servesReads', 'quiet', requestsOf(own));
  const kept = moment.isStaged ? content.lines : content.lines.filter(isShownInEverySubject);
  const cpu = cpuLine(own);
  return {
    badges: [
      ...content.badges,
      ...toRankedPhrases(
        Rank.loss,
        isOverloaded ? { ...cpu.phrase, key: 'cards.overloaded' } : null,
      ),
      ...toRankedPhrases(
        Rank.opinion,
        stale > 0 ? sayCount('cards.stale', 'warning', stale) : null,
      ),
      ...toRankedPhrases(Rank.routine, rate),
    ],
    lines: [cpu, memoryLine(own, moment.load, isMaster), ...findingLines(own), ...kept],
  };
}

function isShownInEverySubject({ kind, rank }: CardLine): boolean {
  return kind === 'keys' || (rank < Rank.routine && kind !== 'bars');
}

function requestsOf({ readsPerSecond, writesPerSecond }: NodeLoad): number {
  return readsPerSecond + writesPerSecond;
}

/** Shares are rounded, so that a change too small to see causes no render. */
function shareOf(part: number, whole: number): number {
  return whole > 0 ? Math.round((100 * part) / whole) / 100 : 0;
}

function cpuLine({ cpuShare, isOverloaded, staleReadsPerSecond }: NodeLoad): GaugeLine {
  const params = { percent: Math.round(100 * cpuShare) };
  return {
    kind: 'cpu',
    // On a small card, a stale value takes the line, and the CPU share becomes a badge.
    rank: staleReadsPerSecond > 0 && !isOverloaded ? Rank.detail : Rank.data,
    phrase: say('cards.percent', isOverloaded ? 'failed' : 'plain', params),
    shares: [shareOf(cpuShare, 1)],
    detail: say('cards.cpuTip', 'plain', params),
  };
}

function usedBytesOf({ dataBytes, bufferBytes, overheadBytes }: MemoryUse): number {
  return dataBytes + bufferBytes + overheadBytes;
}

/** Without a limit, the bar's length stands for the memory of the server that uses the most. */
function memoryLine(own: NodeLoad, { nodes }: LoadSummary, isMaster: boolean): GaugeLine {
  const { dataBytes, bufferBytes, overheadBytes, limitBytes } = own.memory;
  const usedBytes = usedBytesOf(own.memory);
  const fullBytes = limitBytes || Math.max(...nodes.map(({ memory }) => usedBytesOf(memory)));
  const parts = [dataBytes, bufferBytes, overheadBytes];
  const [data, buffers, overhead] = parts.map(formatBytes);
  const isAtLimit = own.isFull || own.evictionsPerSecond > 0;
  return {
    kind: 'memory',
    rank: isAtLimit ? Rank.role : isMaster ? Rank.example : Rank.detail,
    phrase: describeMemory(usedBytes, own),
    shares: parts.map((bytes) => shareOf(bytes, Math.max(usedBytes, fullBytes))),
    detail: say('cards.memoryTip', 'plain', { data, buffers, overhead }),
  };
}

function describeMemory(usedBytes: number, { memory: { limitBytes }, isFull }: NodeLoad): Phrase {
  const size = formatBytes(usedBytes);
  if (limitBytes === 0) return say('cards.memoryUnlimited', 'plain', { size });
  const limit = formatBytes(limitBytes).replace(/\.0+ /, ' ');
  const [amount, unit] = size.split(' ');
  return say('cards.memoryOf', isFull ? 'failed' : 'plain', {
    used: limit.endsWith(` ${unit}`) ? amount : size,
    limit,
    percent: Math.round((100 * usedBytes) / limitBytes),
  });
}

function findingLines(own: NodeLoad): readonly CardLine[] {
  const { hotspot, evictedKeys, lastStaleRead } = own;
  const lines: CardLine[] = [];
  if (hotspot !== null) {
    const params = { name: hotspot.name, percent: Math.round(100 * hotspot.share) };
    lines.push(textLine(Rank.warning, say(`cards.hot_${hotspot.kind}`, 'strong', params)));
  }
  if (evictedKeys > 0)
    lines.push(textLine(Rank.warning, sayCount('cards.evicted', 'warning', evictedKeys)));
  if (lastStaleRead !== null && own.staleReadsPerSecond > 0) {
    const { key: name, got, missed } = lastStaleRead;
    const params = { name, got: formatInteger(got), missed: formatInteger(missed) };
    const key = got > 0 ? 'cards.staleValue' : 'cards.staleMiss';
    lines.push(textLine(Rank.example, say(key, 'warning', params)));
  }
  return lines;
}

export function readLoad({ load }: CardsMoment): LoadModel | null {
  return load === undefined ? null : { isScaleModel: load.serverSize === 'small' };
}

/** Returns a node's share of the requests that all servers executed in the last second. */
export function requestShareOf({ nodes }: LoadSummary, node: number): number {
  const own = nodes.find((one) => one.node === node);
  const all = nodes.reduce((sum, one) => sum + requestsOf(one), 0);
  return shareOf(own === undefined ? 0 : requestsOf(own), all);
}

/** Describes the requests of the last second that were not served, or returns null if there are none. */
export function describeUnserved(traffic: TrafficSecond): Phrase | null {
  const count = countFailures(traffic);
  if (count === 0) return null;
  return sayCount(
    count === traffic.timedOut ? 'cards.timedOut' : 'cards.unserved',
    'failed',
    count,
  );
}
