/** The lines of a card that show its data: keys, last writes, unsafe writes and files. */
import { NodeField, ProcessState } from '../../../protocol/Frame.ts';
import type { WriteRow } from '../../../protocol/LastWrites.ts';
import { Rank, type CardLine } from './CardsModel.ts';
import type { Moment } from './Moment.ts';
import { say, sayCount, type Phrase } from './Phrase.ts';
import { typedKeysLine } from './readStaging.ts';

/**
 * Whether a node's shard has so few keys that its cards show them. A workload that writes would soon
 * add more, so its first keys are not shown.
 */
export function showsKeys(moment: Moment, node: number): boolean {
  const { nodeData = [], clients } = moment.summary;
  const running = nodeData.filter(
    (one) => one.shard === moment.shardOf(node) && one.files === null,
  );
  const isWriting = clients.clients > 0 && clients.isReadOnly !== true;
  return (
    !isWriting &&
    running.every(({ keys }) => keys !== null) &&
    running.some(({ keys }) => keys?.length)
  );
}

export function dataLines(moment: Moment, node: number): readonly CardLine[] {
  if (moment.isStaged || moment.hasKeysSubject) return stagedDataLines(moment, node);
  const isHidden = moment.run.withheld === 'charts';
  const { keys = null, files = null } = moment.dataOf(node) ?? {};
  const count = sayCount('cards.keys', 'strong', moment.field(node, NodeField.keys));
  const listsKeys = keys !== null && keys.length > 0 && showsKeys(moment, node);
  const hasStarted = moment.factsOf(node).state !== ProcessState.starting;
  if (isHidden) return [];
  const writes = writeLines(moment, node, listsKeys);
  const isEmpty = count.params['count'] === 0;
  const rank = isEmpty ? Rank.data : writes.length > 0 ? Rank.routine : Rank.detail;
  return [
    ...(listsKeys ? [{ kind: 'keys', rank: Rank.data, keys, phrase: count } as const] : []),
    ...writes,
    ...(files === null && !listsKeys ? [textLine(rank, count)] : []),
    ...unsafeLines(moment, node),
    ...(files !== null && hasStarted
      ? [textLine(Rank.detail, say(`cards.files_${files}`, 'quiet'))]
      : []),
  ];
}

/** Lists the keys of the console and the application. It counts the keys if the node has others, or no other line. */
function stagedDataLines(moment: Moment, node: number): readonly CardLine[] {
  const typed = typedKeysLine(moment, node);
  const { files = null } = moment.dataOf(node) ?? {};
  const count = moment.field(node, NodeField.keys);
  const listed = typed?.keys.filter(({ value }) => value !== null).length ?? 0;
  const hasKeys = moment.shows('keys');
  const hasWrites = moment.isStaged && moment.shows('writes');
  const isCounted = files === null && (hasKeys ? count > listed || count === 0 : count > 0);
  const counted = textLine(
    hasKeys ? Rank.detail : Rank.filler,
    sayCount('cards.keys', 'quiet', count),
  );
  const keys = [...(typed === null ? [] : [typed]), ...(isCounted ? [counted] : [])];
  if (moment.run.withheld === 'charts') return keys;
  const hasFiles = hasKeys && files !== null && !moment.shows('disk');
  return [
    ...keys,
    ...(hasWrites ? writeLines(moment, node, false) : []),
    // The values on the disk already show what is at risk.
    ...(hasKeys || hasWrites ? unsafeLines(moment, node, !moment.shows('disk')) : []),
    ...(hasFiles ? [textLine(Rank.detail, say(`cards.files_${files}`, 'quiet'))] : []),
  ];
}

export function textLine(rank: number, phrase: Phrase): CardLine {
  return { kind: 'text', rank, phrase };
}

/** The row of the data that a node has now, if its shard's last writes are reported. */
export function ownRowOf({ summary }: Moment, node: number): WriteRow | undefined {
  return summary.lastWrites?.rows.find((row) => row.node === node && !isFormer(row));
}

/** Whether a row shows discarded or local writes, instead of the shard's history. */
export function isFormer(row: WriteRow): row is WriteRow & { kind: 'discarded' | 'local' } {
  return row.kind === 'discarded' || row.kind === 'local';
}

function writeLines({ summary }: Moment, node: number, listsKeys: boolean): readonly CardLine[] {
  const rows =
    summary.lastWrites?.rows.filter((row) => row.shared.length + row.cells.length > 0) ?? [];
  const own = rows.filter((row) => row.node === node && (isFormer(row) || !listsKeys));
  const serialsOf = ({ cells }: WriteRow): string => cells.map(({ serial }) => serial).join();
  return own.map((row) => ({
    kind: 'writes',
    rank:
      row.lost + row.atRisk > 0 ? Rank.unsafeWrites : own.length === 1 ? Rank.data : Rank.detail,
    row,
    alike: rows.filter((other) => serialsOf(other) === serialsOf(row)).map(({ cells }) => cells),
  }));
}

function unsafeLines(moment: Moment, node: number, countsRisks = true): readonly CardLine[] {
  const { lost = 0, atRisk = 0 } = moment.dataOf(node) ?? {};
  return [
    ...(atRisk > 0 && countsRisks
      ? [textLine(Rank.loss, sayCount('cards.atRisk', 'lost', atRisk))]
      : []),
    ...(lost > 0 ? [textLine(Rank.loss, sayCount('cards.lost', 'lost', lost))] : []),
  ];
}
