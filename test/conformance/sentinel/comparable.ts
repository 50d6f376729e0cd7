/**
 * A Sentinel's reply as text that must be the same on both sides: times stand for themselves only by name, and what
 * Redis keeps in a dictionary, which has another order in each process, is sorted.
 */
import { withoutHelpProse } from '../../support/helpProse.ts';
import type { Argv } from '../Family.ts';
import { readNode, type ReplyNode } from '../replies.ts';

/** Fields whose value is a time that passes. */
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
  // Dialled again each second, and each time it counts anew.
  'link-pending-commands',
]);

/** Subcommands that answer a dictionary's instances. */
const LISTS: ReadonlySet<string> = new Set(['masters', 'replicas', 'slaves', 'sentinels']);

export function comparable(argv: Argv, bytes: string): string {
  const node = readNode(withoutHelpProse(bytes), 0);
  if (node === null) return JSON.stringify(bytes);
  const [word = '', sub = ''] = argv.map((each) => each.toLowerCase());
  if (word === 'info' && node.items === null) return infoText(node.text);
  if (word === 'role') return listText(node, (item) => sortedText(item));
  if (word !== 'sentinel') return text(node);
  // How long a script runs is chance.
  if (sub === 'pending-scripts' && node.items !== null) return node.mark;
  if (LISTS.has(sub)) return sortedText(node);
  return sub === 'info-cache' ? cacheText(node) : text(node);
}

function text(node: ReplyNode): string {
  return listText(node, text);
}

/** Values behind the name of a time are left out. */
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

/** Pairs of a name and a list: of the master's INFO, then those of its replicas; each with its age. */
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

/** Of the other sections the fields' names: their values are the process's. */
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
