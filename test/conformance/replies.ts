/** Parses replies from bytes, and compares two replies by a rule. */
import type { Plain, Rule } from './Family.ts';

/** A reply as a tree. */
export interface ReplyNode {
  /** The first byte, which gives the RESP type. */
  readonly mark: string;
  /** The text of a scalar reply, without its RESP framing. */
  readonly text: string;
  /** The elements of an aggregate reply, or null for a scalar. */
  readonly items: readonly ReplyNode[] | null;
  readonly end: number;
}

/**
 * Returns the end offset of the reply that starts at `at` in `bytes`, or 0 if the reply is
 * incomplete.
 */
export function replyEnd(bytes: string, at: number): number {
  return readNode(bytes, at)?.end ?? 0;
}

const AGGREGATES = '*%~>';

export function readNode(bytes: string, at: number): ReplyNode | null {
  const lineEnd = bytes.indexOf('\r\n', at);
  if (lineEnd < 0) return null;
  const mark = bytes[at] as string;
  const line = bytes.slice(at + 1, lineEnd);
  const next = lineEnd + 2;
  if (AGGREGATES.includes(mark)) return readItems(bytes, mark, Number(line), next);
  if (mark !== '$' && mark !== '=') return { mark, text: line, items: null, end: next };
  const length = Number(line);
  if (length < 0) return { mark: '_', text: '-1', items: null, end: next };
  if (next + length + 2 > bytes.length) return null;
  return { mark, text: bytes.slice(next, next + length), items: null, end: next + length + 2 };
}

function readItems(bytes: string, mark: string, count: number, from: number): ReplyNode | null {
  if (count < 0) return { mark: '_', text: '*', items: null, end: from };
  const items: ReplyNode[] = [];
  let at = from;
  for (let i = 0; i < (mark === '%' ? count * 2 : count); i++) {
    const item = readNode(bytes, at);
    if (item === null) return null;
    items.push(item);
    at = item.end;
  }
  return { mark, text: String(items.length), items, end: at };
}

/** Parses a raw reply into plain JavaScript values. */
export function plainReply(bytes: string): Plain {
  const node = readNode(bytes, 0);
  if (node === null) throw new Error(`incomplete reply: ${JSON.stringify(bytes.slice(0, 200))}`);
  return plainOf(node);
}

function plainOf(node: ReplyNode): Plain {
  if (node.items !== null) return node.items.map(plainOf);
  if (node.mark === '_') return null;
  if (node.mark === '-') return { error: node.text };
  if (node.mark === ':') return Number(node.text);
  return node.mark === '#' ? node.text === 't' : node.text;
}

/** Whether the replies agree as far as the rule demands. */
export function repliesAgree(real: string, simulated: string, rule: Rule): boolean {
  if (real === simulated || rule === 'any') return true;
  if (rule === 'exact') return false;
  const [a, b] = [readNode(real, 0), readNode(simulated, 0)];
  if (a === null || b === null) return false;
  if (rule === 'near' || rule === 'moments') return isNear(a, b, rule === 'moments');
  if (rule === 'words') return wordsOf(a) === wordsOf(b);
  if (rule === 'shape') return shapeOf(a, false) === shapeOf(b, false);
  const width = rule === 'unordered' ? 1 : 2;
  return a.mark === b.mark && sorted(a, width) === sorted(b, width);
}

function sorted(node: ReplyNode, width: number): string {
  if (node.items === null) return textOf(node);
  const groups: string[] = [];
  // In a SCAN-style reply, the cursor must match and only the order of the elements may differ.
  const { items } = node;
  if (items.length === 2 && items[1]?.items && items[0]?.mark === '$')
    return textOf(items[0]) + sorted(items[1], width);
  const isNested = items.every((item) => item.items !== null);
  const step = isNested ? 1 : width;
  for (let i = 0; i < items.length; i += step)
    groups.push(
      items
        .slice(i, i + step)
        .map(textOf)
        .join(),
    );
  return groups.toSorted((x, y) => (x < y ? -1 : x > y ? 1 : 0)).join('\n');
}

function textOf(node: ReplyNode): string {
  return node.items === null
    ? `${node.mark}${node.text.length}:${node.text}`
    : `${node.mark}[${node.items.map(textOf).join()}]`;
}

/** The maximum difference between two time values that count as equal. */
const NEAR = 2000n;

function isNear(a: ReplyNode, b: ReplyNode, isOnlyMoments: boolean): boolean {
  if (a.mark !== b.mark) return false;
  if (a.items !== null && b.items !== null) {
    const others = b.items;
    return (
      a.items.length === others.length &&
      a.items.every((item, at) => isNear(item, others[at] as ReplyNode, isOnlyMoments))
    );
  }
  if (a.text === b.text) return true;
  if (isOnlyMoments && !/^\d{13}$/.test(a.text)) return false;
  // Compare integers as BigInt, because a double cannot hold a TTL of centuries to the millisecond.
  if (/^\d+$/.test(a.text) && /^\d+$/.test(b.text)) {
    const apart = BigInt(a.text) - BigInt(b.text);
    return apart >= -NEAR && apart <= NEAR;
  }
  const [x, y] = [Number(a.text), Number(b.text)];
  return x >= 0 && y >= 0 && Math.abs(x - y) <= Number(NEAR);
}

function wordsOf({ mark, text, items }: ReplyNode): string {
  if (items !== null) return `${mark}[${items.map(wordsOf).join()}]`;
  const words = text.split(/[ ()]+/).filter((word) => !/^[\d.e-]+$|=/.test(word));
  return mark + words.toSorted().join(' ');
}

function shapeOf(node: ReplyNode, isInside: boolean): string {
  if (node.items !== null)
    return `${node.mark}[${node.items.map((item) => shapeOf(item, true)).join()}]`;
  return node.mark === '-' && !isInside ? node.text : node.mark;
}
