/**
 * The control port's words for faults, from the rows of `protocol/faults/faults.table.ts`.
 *
 * A word can have several forms, also of several rows: `DISK port FULL`, `DISK port FREE`.
 */
import { whenThere, type Awaitable } from '../../base/whenThere.ts';
import type { RespReply } from '../../engine/RespReader.ts';
import {
  FAULT_ROWS,
  FAULT_TYPES,
  type FaultInput,
  type FaultType,
} from '../../protocol/faults/faults.table.ts';
import type { FaultForm } from '../../protocol/faults/FaultRow.ts';
import { numberField } from '../../formats/faults/numberField.ts';
import type { LinkFault } from '../../protocol/WorldInput.ts';
import { Refusal, sidesAt, type ControlContext } from './ControlContext.ts';
import { isSameGroup } from './latencyOrder.ts';
import { nodeInState } from './nodeInState.ts';
import type { Order } from './Order.ts';

interface Form extends FaultForm {
  readonly type: FaultType;
  /** Words that must follow the name: `port`, `ms`, `FULL`. */
  readonly parts: readonly string[];
  /** Words that may follow those, without their brackets: `WITHOUT-FILES`, `AT port`. */
  readonly extras: readonly string[];
  readonly takesDirectives: boolean;
}

/** Between parts; what stands in brackets is one. */
const SPACE = / (?![^[]*\])/;
const DIRECTIVES = '[--directive value ...]';

export function faultOrders(): Readonly<Record<string, Order>> {
  const forms = new Map<string, Form[]>();
  for (const type of FAULT_TYPES) {
    for (const form of FAULT_ROWS[type].forms) {
      if (form.control === undefined) continue;
      const [word = '', ...all] = form.control.split(SPACE);
      const parts = all.filter((part) => !part.startsWith('['));
      const takesDirectives = all.includes(DIRECTIVES);
      const extras = all
        .filter((part) => part.startsWith('[') && part !== DIRECTIVES)
        .map((part) => part.slice(1, -1));
      const known = { ...form, type, parts, extras, takesDirectives };
      forms.set(word, [...(forms.get(word) ?? []), known]);
    }
  }
  return Object.fromEntries([...forms].map(([word, all]) => [word, orderOf(word, all)]));
}

function orderOf(word: string, forms: readonly Form[]): Order {
  const counts = forms.map(({ parts }) => parts.length);
  const isOpen = forms.some(({ takesDirectives }) => takesDirectives);
  const syntax = syntaxOf(forms);
  return {
    syntax,
    forms: forms.map(({ control, about }) => `${control} - ${about}`),
    words: [Math.min(...counts), isOpen ? Infinity : Math.max(...counts)],
    run: (context, all) => {
      const [said, directives] = splitDirectives(forms, all);
      const fitting = forms.filter((form) => fits(form, said));
      // `CLOCK 7000 RIGHT` is no number of ms.
      const form = fitting.find(({ parts }) => parts.some(isLiteral)) ?? fitting[0];
      if (form === undefined) throw new Refusal(`usage: ${word} ${syntax}`);
      return give(context, word, form, said, directives);
    },
  };
}

/** The words before the first directive, and the directives as one text. */
function splitDirectives(
  forms: readonly Form[],
  said: readonly string[],
): readonly [readonly string[], string | null] {
  const at = said.findIndex((word) => word.startsWith('--'));
  if (at < 0 || !forms.some(({ takesDirectives }) => takesDirectives)) return [said, null];
  if (said.some((word) => word.toLowerCase() === '--port'))
    throw new Refusal(
      '--port cannot be changed by a directive; RESTART port AT another one does it',
    );
  const words = said.slice(at).map((word) => (/^[\w./:-]+$/.test(word) ? word : quoted(word)));
  return [said.slice(0, at), words.join(' ')];
}

function quoted(word: string): string {
  return `"${word.replaceAll(/["\\]/g, '\\$&')}"`;
}

/** `port FULL|FREE`: forms begin alike. */
function syntaxOf(forms: readonly Form[]): string {
  const [first, ...others] = forms.map(({ control = '' }) =>
    control.slice(control.indexOf(' ') + 1),
  );
  const head = forms[0]?.parts[0] ?? '';
  return [first, ...others.map((each) => each.slice(head.length + 1))].join('|');
}

function fits({ parts, extras }: Form, said: readonly string[]): boolean {
  return (
    said.length >= parts.length &&
    (said.length === parts.length || extras.length > 0) &&
    parts.every((part, at) => !isLiteral(part) || part === said[at]?.toUpperCase())
  );
}

function isLiteral(part: string): boolean {
  return /^[A-Z-]+$/.test(part);
}

function give(
  context: ControlContext,
  word: string,
  form: Form,
  said: readonly string[],
  directives: string | null,
): Awaitable<RespReply> {
  const { type, parts } = form;
  const fields: Record<string, unknown> = { ...form.with };
  if (directives !== null) fields['directives'] = directives;
  parts.forEach((part, at) => {
    const text = said[at];
    if (part === 'port') fields['node'] = nodeInState(context, type, text);
    else if (part === 'a') Object.assign(fields, sidesAt(context, text, said[at + 1]));
    else if (part === 'ms') fields[numberField(type)] = wholeUs(type, text);
    else if (part === 'bytes') fields[part] = wholeNumber(type, part, text);
  });
  Object.assign(fields, readExtras(word, form, said.slice(parts.length)));
  // The row says which fields the form fills; a test gives each form once.
  const input = { type, ...fields } as FaultInput;
  // A second one like it would outlive the healing of the first.
  if (input.type === 'link.cut' && context.act((world) => world.faults()).some(isSameCut(input)))
    return { simple: 'OK' };
  return whenThere(context.give(input), (given) => {
    if (!given.ok) throw new Refusal(given.error.text);
    return { simple: 'OK' };
  });
}

function isSameCut({
  from,
  to,
  ways,
  clients,
}: FaultInput<'link.cut'>): (fault: LinkFault) => boolean {
  return (fault) =>
    fault.kind === 'cut' &&
    fault.ways === ways &&
    fault.clients === clients &&
    isSameGroup(fault.from, from) &&
    isSameGroup(fault.to, to);
}

/** Fields that the words behind the required ones change. */
function readExtras(
  word: string,
  { type, extras, options = {} }: Form,
  said: readonly string[],
): Readonly<Record<string, unknown>> {
  const fields: Record<string, unknown> = {};
  const left = [...said];
  for (let text = left.shift(); text !== undefined; text = left.shift()) {
    const [name = '', operand] =
      extras.find((each) => each.split(' ')[0] === text?.toUpperCase())?.split(' ') ?? [];
    if (name === '')
      throw new Refusal(`'${text}' is no option of ${word}; there are ${extras.join(', ')}`);
    Object.assign(fields, options[name]);
    if (operand !== undefined) fields[operand] = wholeNumber(type, operand, left.shift());
  }
  return fields;
}

function wholeNumber(type: FaultType, name: string, text = ''): number {
  const field = FAULT_ROWS[type].fields[name];
  const value = /^\d{1,12}$/.test(text) ? Number(text) : NaN;
  if (field?.is !== 'whole' || (value >= field.min && value <= field.max)) return value;
  throw new Refusal(
    `${name} must be a whole number from ${field.min} to ${field.max}, not '${text}'`,
  );
}

/** Whole µs of a text in ms, within the row's bounds. */
function wholeUs(type: FaultType, text: string | undefined): number {
  const field = FAULT_ROWS[type].fields[numberField(type)];
  const us = /^-?\d{1,12}(\.\d{1,3})?$/.test(text ?? '') ? Math.round(Number(text) * 1_000) : NaN;
  if (field?.is !== 'whole') return us;
  const { min, max } = field;
  if (us >= min && us <= max) return us;
  throw new Refusal(`ms must be a number from ${min / 1_000} to ${max / 1_000}, not '${text}'`);
}
