/**
 * Normalizes a Sentinel's reply for comparison. Time fields keep only their names, and dictionary
 * contents are sorted because their order differs in each process.
 */
import { withoutHelpProse } from '../../support/helpProse.ts';
import type { Argv } from '../Family.ts';
import { readNode, type ReplyNode } from '../replies.ts';

/** Fields whose value is an elapsed time. */
const TIMES: ReadonlySet<string> = new Set([
  'last-ping-sent',
  'last-ok-ping-reply',
  'last-ping-reply',
  's-down-time',
  'o-down-time',
  'info-refresh',
  'role-reported-time',
  'last-hello-message',
  'run-time',
  'run-delay',
  // The link reconnects every second, which resets this count.
  'link-pending-commands',
]);

/** Subcommands that list instances in dictionary order. */
const LISTS: ReadonlySet<string> = new Set(['masters', 'replicas', 'slaves', 'sentinels']);

export function comparable(argv: Argv, bytes: string): string {
  const node = readNode(withoutHelpProse(bytes), 0);
  if (node === null) return JSON.stringify(bytes);
  const [word = '', sub = ''] = argv.map((each) => each.toLowerCase());
  if (word === 'info' && node.items === null) return infoText(node.text);
  if (word === 'role') return listText(node, (item) => sortedText(item));
  if (word !== 'sentinel') return text(node);
  // A script's run time is random.
  if (sub === 'pending-scripts' && node.items !== null) return node.mark;
  if (LISTS.has(sub)) return sortedText(node);
  return sub === 'info-cache' ? cacheText(node) : text(node);
}

function text(node: ReplyNode): string {
  return listText(node, text);
}

/** Omits the values of time fields. */
function listText(
  { mark, text: own, items }: ReplyNode,
  show: (item: ReplyNode) => string,
): string {
  if (items === null) return `${mark}${own}`;
  const shown = items.map((item, at) =>
    TIMES.has(items[at - 1]?.text ?? '') ? '(time)' : show(item),
  );
  return `${mark}[${shown.join(' ')}]`;
}

function sortedText(node: ReplyNode): string {
  if (node.items === null) return text(node);
  return `${node.mark}[${node.items.map(text).toSorted().join(' ')}]`;
}

/**
 * Formats the reply to SENTINEL INFO-CACHE, which has pairs of a master name and a list. The list
 * has the master's INFO and then its replicas', each with its age.
 */
function cacheText({ mark, text: own, items }: ReplyNode): string {
  if (items === null) return `${mark}${own}`;
  const groups = items.flatMap((name, at) =>
    at % 2 === 1 ? [] : [`${text(name)}: ${infosText(items[at + 1])}`],
  );
  return groups.toSorted().join('\n');
}

function infosText(infos: ReplyNode | undefined): string {
  const shown = (infos?.items ?? []).map(({ items }) =>
    items?.[1]?.mark === '$' ? 'told' : 'silent',
  );
  return [shown[0], ...shown.slice(1).toSorted()].join(' ');
}

const OWN_SECTION = '# Sentinel';

/**
 * Normalizes INFO. Outside the Sentinel section only the field names are kept, because the values
 * are specific to the process.
 */
function infoText(info: string): string {
  const [before = '', own = ''] = info.split(OWN_SECTION);
  const names = before.split('\r\n').map((line) => line.split(':')[0]);
  const lines = own
    .split('\r\n')
    .map((line) => line.replace(/^master\d+/, 'master').replace(/(scripts\w*:)\d+/, '$1(chance)'));
  return [...names, OWN_SECTION, ...lines.toSorted()]
    .join('\n')
    .replace(/(since_seconds:)\d+/, '$1(time)');
}
