/** CLUSTER NODES tells no offsets. CLUSTER SHARDS tells everybody's, and INFO that of one shard. */
import { OFFSET_MAX } from '../../../protocol/limits.ts';
import type { NodeLine } from './NodeLine.ts';

/** How far a master's stream is by an INFO, and which master that is. */
export interface ToldStream {
  readonly offset: number;
  /** Null: it is the node that was asked. */
  readonly ip: string | null;
  /** 0 = not told. */
  readonly port: number;
}

/** Nothing where the text is no offset that a run can start at. */
export function readOffset(text: unknown): { readonly offset?: number } {
  const offset = typeof text === 'string' && /^\d+$/.test(text) ? Number(text) : NaN;
  return offset <= OFFSET_MAX ? { offset } : {};
}

/** @param former nodes that an earlier text listed */
export function withOffsets(
  nodes: readonly NodeLine[],
  former: readonly NodeLine[],
  stream: ToldStream | null,
): readonly NodeLine[] {
  const known = new Map(former.map(({ id, offset }) => [id, offset]));
  return nodes.map((node) => {
    const told = stream !== null && isMasterOf(node, stream) ? stream.offset : undefined;
    const offset = node.offset ?? told ?? known.get(node.id);
    return offset === undefined ? node : { ...node, offset };
  });
}

function isMasterOf({ master, flags, ip, port }: NodeLine, stream: ToldStream): boolean {
  const isThere = stream.ip === null ? flags.has('myself') : ip === stream.ip;
  return master === null && isThere && (stream.port === 0 || port === stream.port);
}
