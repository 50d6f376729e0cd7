/**
 * Reads pasted CLUSTER NODES output. Surrounding lines, such as prompts, the rest of a nodes.conf
 * or other commands, are skipped. A node line that cannot be parsed is reported and left out.
 *
 * Source: redis 7.0.15, cluster.c, clusterGenNodeDescription, clusterLoadConfig.
 */
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { PORT_MAX } from '../../../../model/protocol/limits.ts';
import type { SlotRange } from '../../../../model/protocol/RunSetup.ts';
import type { InputText } from '../InputText.ts';
import { about, fact, type Fact, type TextContent } from '../TextReading.ts';
import { isMinorityView, isOverruledBy } from './minorityView.ts';
import { bareNodeLine, type NodeLine, type ListedOpenSlot } from './NodeLine.ts';

const FLAGS = /^(?:myself|master|slave|fail\??|handshake|noaddr|nofailover|noflags)$/;
const ID = /^[0-9a-f]{40}$/;
const ADDRESS = /^(.*):(\d{1,5})(?:@(\d{1,5}))?(?:,([^,]*))?(?:,.*)?$/s;
/** A node that accepts only TLS has port 0, and nodes.conf lists its real port in this field. */
const TLS_PORT = /,(?:tls|tcp)-port=([1-9]\d{0,4})\b/;
const NODES_CONF = /^\s*vars currentEpoch |\bnodes[\w-]*\.conf\b/;
const BEGINNING = /^[0-9a-f]{40}\s+\S*:\d/;
const WITHOUT_BEGINNING = /^(?:[0-9a-f]* )?[^\s:@]*[:@]\S+ [a-z,?]+ (?:-|[0-9a-f]{40}) \d/;
const CUT_MARK = /^\[[^\]]*$/;
const REPORTED_MAX = 8;
/** Matches the continuation of a long line that an email client has wrapped. */
const REST =
  /^(?:(?:-|\d+(?:-\d+)?|(?:dis)?connected|[0-9a-f]{40}|\[\d+-[<>]-[0-9a-f]{40}\]|(?:myself,)?(?:master|slave)\S*)(?:\s+|$))+$/;

export function readNodes(text: InputText): Pick<TextContent, 'nodes' | 'ownLines' | 'facts'> {
  const facts: Fact[] = [];
  const ownLines: NodeLine[] = [];
  const origin = text.has(NODES_CONF) && ({ isFromFile: true } as const);
  const views = [new Map<string, NodeLine>()];
  for (const { line, words } of recordsIn(text)) {
    const isCutInMarks = CUT_MARK.test(words.at(-1) ?? '');
    const node = readNode(isCutInMarks ? words.slice(0, -1) : words);
    if (node === null || isCutInMarks) facts.push(damagedLine(line, node !== null));
    if (node === null) continue;
    if (views.at(-1)?.has(node.id)) views.push(new Map());
    views.at(-1)?.set(node.id, { ...node, line });
    if (node.flags.has('myself') || node.open.length > 0)
      ownLines.push({ ...node, line, ...origin });
  }
  const nodes = mergeViews(views.map((view) => [...view.values()]));
  return { ...(nodes.length > 0 && { nodes, ownLines }), facts: facts.slice(0, REPORTED_MAX) };
}

/** @param isNodeRead whether the line lacks only marks of open slots, which come last */
function damagedLine(line: number, isNodeRead: boolean): Fact {
  const found = fact(isNodeRead ? 'unknownOpenSlots' : 'unknownNodeLine', { line }, 'warning');
  return { ...about(found, `line-${line}`, line), isUntested: !isNodeRead };
}

/**
 * If the text has replies from several nodes, the first reply that is not a minority's takes
 * precedence. The others only add nodes that are missing from it.
 */
function mergeViews(views: readonly (readonly NodeLine[])[]): readonly NodeLine[] {
  const [first = []] = views;
  const better = isMinorityView(first)
    ? views.find((view) => view.length >= first.length && isOverruledBy(first, view))
    : undefined;
  const byId = Map.groupBy([better ?? [], ...views].flat(), ({ id }) => id);
  return [...byId.values()].flatMap(([first]) => first ?? []);
}

interface NodeRecord {
  readonly line: number;
  readonly words: string[];
}

function recordsIn({ lines, from }: InputText): readonly NodeRecord[] {
  const records: NodeRecord[] = [];
  let isOpen = false;
  for (const [index, raw] of lines.entries()) {
    const line = bareNodeLine(raw);
    if (BEGINNING.test(line) || WITHOUT_BEGINNING.test(line))
      records.push({ line: from + index, words: line.split(/\s+/) });
    else if (isOpen && REST.test(line)) records.at(-1)?.words.push(...line.split(/\s+/));
    else {
      isOpen = false;
      continue;
    }
    isOpen = true;
  }
  return records;
}

function readNode(words: readonly string[]): NodeLine | null {
  const [id = '', address = '', flagWord = '', master = '', , , epoch = '', , ...slotWords] = words;
  const [, ip = '', port = '', busPort = '0', hostname = ''] = ADDRESS.exec(address) ?? [];
  const flags = flagWord.split(',');
  const slots = readSlots(slotWords);
  const isWhole =
    words.length >= 8 &&
    ID.test(id) &&
    port !== '' &&
    Number(port) <= PORT_MAX &&
    flags.every((flag) => FLAGS.test(flag)) &&
    (master === '-' || ID.test(master)) &&
    /^\d{1,15}$/.test(epoch);
  if (!isWhole || slots === null) return null;
  return {
    id,
    ip: ip.replace(/^\[(.*)\]$/, '$1'),
    port: Number(port) || Number(TLS_PORT.exec(address)?.[1] ?? 0),
    busPort: Number(busPort),
    hostname,
    flags: new Set(flags),
    master: master === '-' ? null : master,
    epoch: Number(epoch),
    ...slots,
  };
}

function readSlots(words: readonly string[]): Pick<NodeLine, 'slots' | 'open'> | null {
  const slots: SlotRange[] = [];
  const open: ListedOpenSlot[] = [];
  for (const word of words) {
    const [, from, to = from] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(word) ?? [];
    const [, slot, way, peer = ''] = /^\[(\d{1,5})-([<>])-([0-9a-f]{40})\]$/.exec(word) ?? [];
    const range = [Number(from ?? slot), Number(to ?? slot)] as const;
    if (!(range[0] <= range[1] && range[1] < SLOT_COUNT)) return null;
    if (slot === undefined) slots.push(range);
    else open.push({ slot: range[0], way: way === '>' ? 'migrating' : 'importing', peer });
  }
  return { slots: slots.toSorted((a, b) => a[0] - b[0]), open };
}
