/** Limits the news that the mesh and the Overview point out to one node, while several nodes are suspected. */
import type { CapturedMessage } from '../../../../../model/protocol/Capture.ts';
import type { NewsKind, NodeFact } from '../../../../../model/protocol/Gossip.ts';
import type { RunSummary } from '../../../../../model/protocol/Summary.ts';

/** The suspected node whose failure detection the picture follows. */
export interface FocusedSuspect {
  readonly node: number;
  /** The nodes in the shards of the other suspected masters. */
  readonly unrelated: readonly number[];
}

export interface NarrowedMessage extends CapturedMessage {
  /** The news that its label may state. If the list is empty, the message is drawn as a routine one. */
  readonly shownNews?: readonly NodeFact[];
}

const OF_HEALTH: ReadonlySet<NewsKind> = new Set([
  'reported',
  'suspected',
  'failed',
  'recovered',
  'withdrawn',
]);

export function findFocusedSuspect({ marks, nodes }: RunSummary): FocusedSuspect | undefined {
  if (marks?.suspicions === undefined) return undefined;
  const { subject, masters } = marks.suspicions;
  const shards = new Set(masters.map((master) => nodes[master]?.dataShard));
  shards.delete(nodes[subject]?.dataShard);
  const unrelated = nodes.flatMap(({ index, dataShard }) => (shards.has(dataShard) ? index : []));
  return { node: subject, unrelated };
}

/** The message keeps all its `news`, which its panel lists. */
export function narrowNews(
  message: CapturedMessage,
  { node, unrelated }: FocusedSuspect,
): NarrowedMessage {
  const { news, type, from, to, suspects } = message;
  if (news.length > 0) {
    const shownNews = news.filter(({ kind, subject }) =>
      OF_HEALTH.has(kind) ? subject === node : !unrelated.includes(subject),
    );
    return { ...message, shownNews };
  }
  const isUnrelated =
    (type === 'fail' && !suspects.includes(node)) ||
    (type === 'vote-request' && unrelated.includes(from)) ||
    (type === 'vote' && unrelated.includes(to));
  return isUnrelated ? { ...message, shownNews: [] } : message;
}
