/** The lines of a card that show its data: keys, unsafe writes and files. */
import { NodeField } from '../../../../model/protocol/Frame.ts';
import { Rank, type CardLine } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { sayCount, type Phrase, type PhraseTone } from './Phrase.ts';
import { barsLine } from './readKeyBars.ts';
import { stagedLines, typedKeysLine } from './readStaging.ts';

const LINES_MAX = 2;

/**
 * Whether a node's shard has so few keys that its cards show them. A workload that writes would soon
 * add more, so its first keys are not shown.
 */
function showsKeys(moment: CardsMoment, node: number): boolean {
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

/** A card has one line. The load, or keys with their values, may take one more. */
export function countCardLines(moment: CardsMoment, nodes: readonly number[]): number {
  if (moment.isStaged) return stagedLines(moment);
  if (moment.load !== undefined || moment.summary.application !== undefined) return LINES_MAX;
  const hasSeveralKeys = moment.hasKeysSubject
    ? moment.summary.typed?.nodes.some(({ keys }) => keys.length > 1)
    : nodes.some((node) => showsKeys(moment, node));
  return hasSeveralKeys ? LINES_MAX : 1;
}

export function dataLines(moment: CardsMoment, node: number): readonly CardLine[] {
  if (moment.isStaged || moment.hasKeysSubject) return stagedDataLines(moment, node);
  const isHidden = moment.run.withheld === 'charts';
  const { keys = null } = moment.dataOf(node) ?? {};
  const count = sayCount('cards.keys', 'quiet', moment.field(node, NodeField.keys));
  const listsKeys = keys !== null && keys.length > 0 && showsKeys(moment, node);
  if (isHidden) return [];
  return [
    listsKeys ? { kind: 'keys', rank: Rank.data, keys, phrase: count } : barsLine(moment, node),
    ...unsafeLines(moment, node),
  ];
}

/** Lists the keys of the console and the application. It counts the keys if the node has others, or no other line. */
function stagedDataLines(moment: CardsMoment, node: number): readonly CardLine[] {
  const typed = typedKeysLine(moment, node);
  const { files = null } = moment.dataOf(node) ?? {};
  const count = moment.field(node, NodeField.keys);
  const listed = typed?.keys.filter(({ value }) => value !== null).length ?? 0;
  const hasKeys = moment.shows('keys');
  const hasWrites = moment.isStaged && moment.shows('writes');
  const isWithheld = moment.run.withheld === 'charts';
  // A stopped node's files could answer the step's question.
  const showsFiles = (hasKeys || !moment.isStaged) && !isWithheld && !moment.shows('disk');
  const isCounted = files === null ? count > listed || typed === null : showsFiles;
  const bars = barsLine(moment, node);
  const counted = typed === null ? bars : textLine(Rank.detail, bars.phrase);
  return [
    ...(typed === null ? [] : [typed]),
    ...(isCounted ? [counted] : []),
    // The values on the disk already show what is at risk.
    ...(!isWithheld && (hasKeys || hasWrites)
      ? unsafeLines(moment, node, !moment.shows('disk'))
      : []),
  ];
}

export function textLine(rank: number, phrase: Phrase): CardLine {
  return { kind: 'text', rank, phrase };
}

function unsafeLines(moment: CardsMoment, node: number, countsRisks = true): readonly CardLine[] {
  const { lost = 0, atRisk = 0 } = moment.dataOf(node) ?? {};
  const lineOf = (kind: 'lost' | 'atRisk', tone: PhraseTone, count: number): readonly CardLine[] =>
    count > 0 ? [{ kind, rank: Rank.loss, phrase: sayCount(`cards.${kind}`, tone, count) }] : [];
  // The timeline counts the losses of earlier faults, as it does for the piles.
  const isFolded =
    !moment.isStaged &&
    moment.marks.piles.some((pile) => pile.node === node && pile.recent?.count === 0);
  return [
    ...lineOf('lost', 'lost', isFolded ? 0 : lost),
    ...lineOf('atRisk', 'warning', countsRisks && !moment.run.hidesRisk ? atRisk : 0),
  ];
}
