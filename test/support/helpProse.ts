/**
 * Masks the descriptions in HELP and COMMAND DOCS replies. Slotscope has its own wording for them,
 * so comparisons with a real server cover everything else: syntax lines and their order, reply
 * types, versions, flags, arguments, and whether each description is present.
 *
 * Replies are recognized by their structure, so they are also found inside the reply of EXEC or of
 * a script, in RESP2 and RESP3.
 */
import { readNode, type ReplyNode } from '../conformance/replies.ts';

const MASK = '(description)';
const HELP_HEADER = /^[A-Z]+ <subcommand> .* Subcommands are:$/;
/** A subcommand, the continuation of its syntax, or one of its options, such as `* USER <name>`. */
const SYNTAX_LINE = /^(\S| +\[| +\* [A-Z]+( \S+)?$)/;
const PROSE_FIELDS: ReadonlySet<string> = new Set(['summary', 'complexity', 'replaced_by']);

/** Returns the RESP bytes with the descriptions of the first reply masked, and all else unchanged. */
export function withoutHelpProse(bytes: string): string {
  if (!bytes.includes('Subcommands are:') && !bytes.includes('\r\nsummary\r\n')) return bytes;
  const node = readNode(bytes, 0);
  return node === null ? bytes : masked(node, bytes.slice(0, node.end)) + bytes.slice(node.end);
}

type Mask = (node: ReplyNode, bytes: string) => string;

/** Masks any reply. Here and below, `bytes` is the encoding of `node` alone. */
function masked(node: ReplyNode, bytes: string): string {
  const items = node.items ?? [];
  if (HELP_HEADER.test(items[0]?.text ?? '')) return maskedHelp(node, bytes);
  const isDocs = items[0]?.text === 'summary' && items[2]?.text === 'since';
  return maskItems(node, bytes, (at) =>
    isDocs && at % 2 === 1 ? maskOfField(items[at - 1]?.text ?? '') : masked,
  );
}

function maskOfField(name: string): Mask {
  if (PROSE_FIELDS.has(name)) return maskedText;
  return name === 'history' ? (node, bytes) => maskItems(node, bytes, () => maskedChange) : masked;
}

/** Masks a history entry, which is a version followed by a description. */
function maskedChange(node: ReplyNode, bytes: string): string {
  return maskItems(node, bytes, (at) => (at === 1 ? maskedText : masked));
}

function maskedText({ mark, text }: ReplyNode, bytes: string): string {
  return mark === '$' && text !== '' ? `$${MASK.length}\r\n${MASK}\r\n` : bytes;
}

/** Replaces each description, however many lines it has, with a single line. */
function maskedHelp(node: ReplyNode, bytes: string): string {
  const maskedLine = `+    ${MASK}\r\n`;
  const lines = itemsOf(node, bytes)
    .map(([{ mark, text }, line]) =>
      mark === '+' && text.trim() !== '' && !SYNTAX_LINE.test(text) ? maskedLine : line,
    )
    .filter((line, at, all) => line !== maskedLine || all[at - 1] !== maskedLine);
  return `${node.mark}${lines.length}\r\n${lines.join('')}`;
}

function maskItems(node: ReplyNode, bytes: string, maskAt: (at: number) => Mask): string {
  if (node.items === null) return bytes;
  const items = itemsOf(node, bytes).map(([item, own], at) => maskAt(at)(item, own));
  return bytes.slice(0, bytes.indexOf('\n') + 1) + items.join('');
}

/** The items of an aggregate, each with its own bytes. */
function itemsOf(node: ReplyNode, bytes: string): [ReplyNode, string][] {
  const start = node.end - bytes.length;
  let from = bytes.indexOf('\n') + 1;
  return (node.items ?? []).map((item) => {
    const own = bytes.slice(from, item.end - start);
    from += own.length;
    return [item, own];
  });
}
