/** Faults as lessons write them: the rows say how, `slow {a} to {b} by {ms} ms`. */
import type { FaultForm } from '../../protocol/faults/FaultRow.ts';
import {
  FAULT_ROWS,
  FAULT_TYPES,
  type FaultInput,
  type FaultType,
} from '../../protocol/faults/faults.table.ts';
import { numberField } from './numberField.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';

/** One way to write what happens. */
export interface DeedForm {
  readonly like: RegExp;
  /** @param words what stands in its groups */
  readonly means: (words: readonly string[], nodes: NodesIn) => readonly WorldInput[];
}

/** Numbers of the nodes that a text names. */
type NodesIn = (text: string) => readonly number[];

/** How many of a field's units one of what is said comes to. */
const UNITS: Readonly<Record<string, number>> = { ms: 1_000, percent: 10 };

/** The longer first: a shorter one may begin alike. */
export const FAULT_FORMS: readonly DeedForm[] = FAULT_TYPES.flatMap((type) =>
  FAULT_ROWS[type].forms.flatMap((form) =>
    form.lesson === undefined ? [] : [{ type, form, text: form.lesson }],
  ),
)
  .toSorted((a, b) => b.text.length - a.text.length)
  .map(({ type, form, text }) => formOf(type, form, text));

function formOf(type: FaultType, form: FaultForm, text: string): DeedForm {
  const parts = [...text.matchAll(/\{(\w+)\}/g)].map(([, part = '']) => part);
  const like = text.replaceAll(/\{(\w+)\}/g, (_, part: string) =>
    part in UNITS ? String.raw`(\d+)` : '(.+)',
  );
  return {
    like: new RegExp(`^${like}$`),
    means: (words, nodes) => {
      const said = new Map(parts.map((part, at) => [part, words[at] ?? '']));
      return whom(said, nodes).map((fields) => {
        const input = { type, ...fields, ...amountOf(type, said), ...form.with };
        // The row says which fields the form fills; a test gives each form once.
        return input as FaultInput;
      });
    },
  };
}

/** A process each, or two groups at once; whoever stands on the first side does not stand on the second. */
function whom(said: ReadonlyMap<string, string>, nodes: NodesIn): readonly object[] {
  const [who, a, b] = ['node', 'a', 'b'].map((part) => said.get(part));
  if (who !== undefined) return nodes(who).map((node) => ({ node }));
  if (a === undefined || b === undefined) return [{}];
  const [from, to] = [nodes(a), nodes(b)];
  return [{ from, to: to.filter((node) => !from.includes(node)) }];
}

function amountOf(type: FaultType, said: ReadonlyMap<string, string>): object {
  const amounts = Object.entries(UNITS).flatMap(([part, unit]) => {
    const text = said.get(part);
    return text === undefined ? [] : [[numberField(type), Number(text) * unit] as const];
  });
  return Object.fromEntries(amounts);
}
