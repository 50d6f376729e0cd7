/**
 * Lists the last writes that each node of a shard has. The status of each write comes from the
 * ledger's classifier, so the list agrees with every count of lost and at-risk writes.
 */
import {
  CELLS_PER_ROW,
  SHARED_CELLS,
  type LastWrites,
  type UnsafeCounts,
  type WriteCell,
  type WriteRow,
} from '../../../protocol/LastWrites.ts';
import type { World } from '../../kernel/World.ts';
import { countIfAny, type WriteCounts } from '../../ledger/countWrites.ts';
import { commonPosition, Lineage } from '../../ledger/Lineage.ts';
import { nowMs } from '../../ledger/roleTerms.ts';
import { skippedEntries } from '../../ledger/skippedWrites.ts';
import { provenanceOf } from '../../server/propagation/provenance.ts';
import { EntryFlag, type WriteLog } from '../../ledger/WriteLog.ts';
import { addSpan, type WriteSpan } from '../../ledger/WriteSpan.ts';
import { chooseWrites, type Choice, type ChosenWrite } from './chooseWrites.ts';
import { commandOf } from '../marks/commandOf.ts';
import { discardedHistory, forkOf, nodeHistories, type History } from './shardHistories.ts';
import { dataShardOf, followedShard } from '../../topology/dataShardOf.ts';

const ROWS_MAX = 6;
/** A smaller lag comes and goes with every write, and would keep changing the choice of rows. */
const BEHIND_MS = 100;

interface Row extends History {
  /** The unsafe writes that this row accounts for. */
  readonly spans: readonly WriteSpan[];
}

/** @param node any node of the shard */
export function lastWrites(world: World, node: number): LastWrites {
  const { log, typed } = world.ledger;
  const shard = followedShard(world, node);
  const counts = countIfAny(world);
  const spans = spansOfShard(world, counts, shard);
  const ofNodes = nodeHistories(world, shard);
  const all = withSpans(log, [...discardedHistory(world, ofNodes, spans), ...ofNodes], spans);
  const rows = chooseRows(world, all);
  const ackedTyped = typed.map(({ serial }) => serial).filter((one) => isAcked(log, one));
  const lastTyped = ackedTyped.at(-1);
  return {
    shard,
    rows: rows.map((row) =>
      describeRow(world, counts, row, { rows, fork: forkOf(log, row, rows), typed: ackedTyped }),
    ),
    omitted: countUnsafe(spans.filter((span) => !rows.some((row) => row.spans.includes(span)))),
    typed: lastTyped === undefined ? null : { serial: lastTyped, node: writerOf(log, lastTyped) },
  };
}

function spansOfShard(world: World, counts: WriteCounts | null, shard: number): WriteSpan[] {
  const spans: WriteSpan[] = [];
  for (const span of counts?.chunks.flatMap((chunk) => chunk.spans) ?? []) addSpan(spans, span);
  return spans.filter(({ last }) => dataShardOf(world, writerOf(world.ledger.log, last)) === shard);
}

/** Counts each range of unsafe writes once, if possible in the row of the node that accepted it. */
function withSpans(
  log: WriteLog,
  histories: readonly History[],
  spans: readonly WriteSpan[],
): readonly Row[] {
  const owners = spans.map(({ last }) => {
    const showing = histories.filter(({ tip }) => log.holds(tip, last));
    const holding = showing.filter(({ position }) => log.holds(position, last));
    return holding.find(({ node }) => node === writerOf(log, last)) ?? holding[0] ?? showing[0];
  });
  return histories.map((one) => ({ ...one, spans: spans.filter((_, at) => owners[at] === one) }));
}

/** Prefers masters, then the rows with unsafe writes, and then the nodes that are behind. */
function chooseRows(world: World, all: readonly Row[]): readonly Row[] {
  const { log } = world.ledger;
  const isBehind = ({ position, tip }: Row): boolean => {
    const oldest = new Lineage(log, tip, commonPosition(log, position, tip)).oldestWrite();
    return oldest !== undefined && nowMs(world) - log.detail(oldest) >= BEHIND_MS;
  };
  const rank = (row: Row): number =>
    row.kind === 'master' ? 0 : row.spans.length > 0 ? 1 : isBehind(row) ? 2 : 3;
  const first =
    all.length <= ROWS_MAX
      ? all
      : [0, 1, 2, 3].flatMap((one) => all.filter((row) => rank(row) === one));
  return first
    .slice(0, ROWS_MAX)
    .toSorted((a, b) => a.node - b.node || all.indexOf(a) - all.indexOf(b));
}

interface Chart {
  readonly rows: readonly Row[];
  /** The entry after which the described row's history forks, or null if it does not. */
  readonly fork: number | null;
  readonly typed: readonly number[];
}

function describeRow(world: World, counts: WriteCounts | null, row: Row, chart: Chart): WriteRow {
  const { log } = world.ledger;
  const { node, kind, position, tip, spans } = row;
  const { fork, typed } = chart;
  const server = kind === 'replica' || kind === 'master' ? world.servers[node] : null;
  const skipped = server ? skippedEntries(provenanceOf(server)) : [];
  const toCell = ({ serial, followsGap }: ChosenWrite): WriteCell => ({
    serial,
    number: log.numberOf(serial),
    ackedAtUs: log.ackedAtUs(serial),
    command: commandOf(world, serial),
    // A cell is an acknowledged write, so the counts exist.
    status: (counts as WriteCounts).classifier.statusOf(serial),
    isTyped: typed.includes(serial),
    isHeld:
      log.holds(position, serial) &&
      !skipped.includes(serial) &&
      !(server && counts?.classifier.hasDropped(node, serial)),
    followsGap,
  });
  const wanted = [...firstUnsafe(chart.rows), ...typed.toReversed()];
  const before = { tip: fork ?? 0, after: 0, room: SHARED_CELLS, wanted };
  const held = commonPosition(log, position, tip);
  return {
    node,
    kind,
    shared: chooseWrites(log, before).map(toCell),
    cells: chooseWrites(log, choiceAfterFork(log, tip, chart)).map(toCell),
    added: fork === null ? 0 : new Lineage(log, held, fork).countAcked(),
    missing:
      new Lineage(log, tip, held).countAcked() + skipped.filter((one) => isAcked(log, one)).length,
    ...countUnsafe(spans),
  };
}

/** Rows that show the same history get the same cells, so that their columns line up. */
function choiceAfterFork(log: WriteLog, tip: number, { rows, fork, typed }: Chart): Choice {
  const after = fork ?? 0;
  const alike = rows.filter((row) => row.tip === tip);
  const oldest = fork === null ? [] : new Lineage(log, tip, after).oldestAcked(2);
  const boundaries = alike.flatMap(({ position }) => {
    const held = commonPosition(log, position, tip);
    const missing = new Lineage(log, tip, held).oldestAcked(1);
    return missing.length === 0 ? [] : [...missing, ...new Lineage(log, held).newestAcked(1)];
  });
  const ownTyped = typed.filter((one) => one > after && log.holds(tip, one)).toReversed();
  const wanted = [
    ...oldest.slice(0, 1),
    ...firstUnsafe(alike),
    ...ownTyped.slice(0, 1),
    ...boundaries,
    ...oldest,
  ];
  return { tip, after, room: CELLS_PER_ROW - (fork === null ? 0 : SHARED_CELLS), wanted };
}

function firstUnsafe(rows: readonly Row[]): readonly number[] {
  return rows.flatMap(({ spans }) => spans[0]?.first ?? []);
}

export function countUnsafe(spans: readonly WriteSpan[]): UnsafeCounts {
  const sum = (isLost: boolean): number =>
    spans.reduce((all, { reason, writes }) => all + ((reason !== null) === isLost ? writes : 0), 0);
  return { atRisk: sum(false), lost: sum(true) };
}

function isAcked(log: WriteLog, serial: number): boolean {
  return log.has(serial, EntryFlag.acked);
}

function writerOf(log: WriteLog, serial: number): number {
  return log.history(log.historyOf(serial)).process;
}
