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
import { ListSplitter } from './ListSplitter.ts';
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

export function readNodes(
  text: InputText,
): Pick<TextContent, 'nodes' | 'lists' | 'ownLines' | 'facts'> {
  const facts: Fact[] = [];
  const origin = text.has(NODES_CONF) && ({ isFromFile: true } as const);
  const splitter = new ListSplitter();
  for (const { line, words, followsGap } of recordsIn(text)) {
    const isCutInMarks = CUT_MARK.test(words.at(-1) ?? '');
    const node = readNode(isCutInMarks ? words.slice(0, -1) : words);
    if (node === null || isCutInMarks) facts.push(damagedLine(line, node !== null));
    if (node === null) continue;
    splitter.add({ ...node, line }, followsGap);
  }
  const lists = splitter.lists.map((list) =>
    list.map((node) => (origin && node.flags.has('myself') ? { ...node, ...origin } : node)),
  );
  const own = lists.flat().filter(({ flags, open }) => flags.has('myself') || open.length > 0);
  const ownLines = [...new Map(own.map((node) => [node.id, node])).values()];
  const nodes = [...Map.groupBy(splitter.lists.flat(), ({ id }) => id).values()].flatMap(
    ([first]) => first ?? [],
  );
  return {
    ...(nodes.length > 0 && { nodes, lists, ownLines }),
    facts: facts.slice(0, REPORTED_MAX),
  };
}

/** @param isNodeRead whether the line lacks only marks of open slots, which come last */
function damagedLine(line: number, isNodeRead: boolean): Fact {
  const found = fact(isNodeRead ? 'unknownOpenSlots' : 'unknownNodeLine', { line }, 'warning');
  return { ...about(found, `line-${line}`, line), isUntested: !isNodeRead };
}

interface NodeRecord {
  readonly line: number;
  readonly words: string[];
  /** Whether another kind of line, such as a prompt or a blank one, precedes the record. */
  readonly followsGap: boolean;
}

function recordsIn({ lines, from }: InputText): readonly NodeRecord[] {
  const records: NodeRecord[] = [];
  let isOpen = false;
  for (const [index, raw] of lines.entries()) {
    const line = bareNodeLine(raw);
    if (BEGINNING.test(line) || WITHOUT_BEGINNING.test(line))
      records.push({ line: from + index, words: line.split(/\s+/), followsGap: !isOpen });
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
