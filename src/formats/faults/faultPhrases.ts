/**
 * The ways to write a fault, each of which can be read and written: those of lessons (`cut A from all`) and those of the
 * control port (`DISK 7000 FULL`), both from the rows of `faults.table.ts`.
 */
import type { FaultForm } from '../../protocol/faults/FaultRow.ts';
import { FAULT_ROWS, FAULT_TYPES, type FaultType } from '../../protocol/faults/faults.table.ts';
import { numberField } from './numberField.ts';
import type { Places } from './Places.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Phrase {
  readonly type: FaultType;
  /** With `{node}`, `{a}`, `{b}`, `{ms}`, `{percent}`, `{directives}`, or a field's name for its number. */
  readonly text: string;
  readonly like: RegExp;
  /** What it does not say. */
  readonly fixed: Fields;
}

/** How many of a field's units one of what is said comes to. */
const UNITS: Readonly<Record<string, number>> = { ms: 1_000, percent: 10 };
const PART = /\{(\w+)\}/g;
const NAME = String.raw`(?:site \d+|[^\s,]+)`;
const GROUP = `(${NAME}(?:(?:,? and |, ?)${NAME})*)`;
const PATTERNS: Readonly<Record<string, string>> = {
  node: GROUP,
  a: GROUP,
  b: GROUP,
  directives: '(--.+)',
};
const BOTH_WAYS = { ways: 'both', clients: false };

/** Those that no row has: the control port knows them by code of its own, or they are this list's alone. */
const FURTHER: readonly (readonly [FaultType, string, Fields])[] = [
  ['link.cut', 'cut {a} from {b} and clients', { ways: 'both', clients: true }],
  ['link.cut', 'cut {a} from clients', { ways: 'both', clients: true, to: [] }],
  ['link.heal', 'heal {fault}', {}],
  ['link.heal', 'HEAL ALL', { fault: 'all' }],
  ['link.slow', 'LATENCY {ms} {a} {b}', {}],
  ['node.restart', 'restart {node} at another address', { files: 'kept', address: 'new' }],
  ['node.restart', 'RESTART {node} WITHOUT-FILES', { files: 'lost' }],
  ['node.restart', 'restart {node} {directives}', { files: 'kept' }],
  ['node.restart', 'RESTART {node} WITHOUT-FILES {directives}', { files: 'lost' }],
  ['host.powerCut', 'lose {node}', {}],
];

/** The control port's words for a whole site, in those of lessons. */
export function withoutSiteOrder(text: string): string {
  const [, site, word = ''] = /^SITE (\d+) (OFF|ON|CUT)$/i.exec(text) ?? [];
  if (site === undefined) return text;
  const isCut = word.toUpperCase() === 'CUT';
  return isCut ? `cut site ${site} from all` : `power ${word.toLowerCase()} site ${site}`;
}

/** Those of lessons first: a fault is written by the first that fits it. */
export const PHRASES: readonly Phrase[] = [
  ...ofRows(({ lesson }) => lesson),
  ...FURTHER.map(([type, text, fixed]) => phraseOf(type, text, fixed)),
  ...ofRows(({ control }) =>
    control
      ?.replaceAll(/ \[[^\]]*\]/g, '')
      .replaceAll(/\b(?:port|a|b|ms|bytes)\b/g, (part) => `{${part === 'port' ? 'node' : part}}`),
  ),
  phraseOf('link.cut', 'isolate {a}', { ...BOTH_WAYS, to: 'others' }),
];

function ofRows(textOf: (form: FaultForm) => string | undefined): readonly Phrase[] {
  return FAULT_TYPES.flatMap((type) =>
    FAULT_ROWS[type].forms.flatMap((form) => {
      const text = textOf(form);
      return text === undefined ? [] : [phraseOf(type, text, form.with ?? {})];
    }),
  );
}

function phraseOf(type: FaultType, text: string, fixed: Fields): Phrase {
  const like = text.replaceAll(
    PART,
    (_, part: string) => PATTERNS[part] ?? String.raw`(-?\d+(?:\.\d+)?)`,
  );
  return { type, text, fixed, like: new RegExp(`^${like}$`, 'i') };
}

/** The inputs that a text means by this phrase, not checked yet: one for each node, or one for two groups. */
export function readPhrase(phrase: Phrase, text: string, places: Places): readonly Fields[] {
  const { type, like, fixed } = phrase;
  const words = like.exec(text)?.slice(1) ?? [];
  const fields: Record<string, unknown> = { type, ...fixed };
  let nodes: readonly number[] | null = null;
  let from: readonly number[] = [];
  for (const [at, [, part = '']] of [...phrase.text.matchAll(PART)].entries()) {
    const word = words[at] ?? '';
    const unit = UNITS[part];
    if (part === 'node') nodes = places.group(word);
    else if (part === 'a') fields['from'] = from = places.group(word);
    else if (part === 'b') fields['to'] = places.group(word).filter((node) => !from.includes(node));
    else if (unit !== undefined) fields[numberField(type)] = Math.round(Number(word) * unit);
    else fields[part] = part === 'directives' ? word : Number(word);
  }
  if (fields['to'] === 'others')
    fields['to'] = places.group('all').filter((node) => !from.includes(node));
  if (nodes === null) return [fields];
  const each = FAULT_ROWS[type].isOfMachine ? places.oneOfEachMachine(nodes) : nodes;
  return each.map((node) => ({ ...fields, node }));
}

/** An input in the words of a phrase; whether they say all of it, reading them tells. */
export function writePhrase({ type, text }: Phrase, input: Fields, places: Places): string {
  const [from = [], to = []] = [input['from'], input['to']] as (readonly number[] | undefined)[];
  return text.replaceAll(PART, (_, part: string) => {
    const unit = UNITS[part];
    if (part === 'node') return places.nodes[Number(input['node'])]?.name ?? '';
    if (part === 'a') return places.say(from);
    if (part === 'b') return places.say(to, from);
    return String(unit === undefined ? input[part] : Number(input[numberField(type)]) / unit);
  });
}
