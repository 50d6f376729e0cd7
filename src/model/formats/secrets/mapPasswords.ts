/**
 * Visits the texts of any plain data, such as a run, a lesson, a question or a student's result. It
 * recognizes their parts by shape, so it also covers packed runs and the fields that are added later.
 */
import { isRecord } from '../../base/isRecord.ts';
import type { Directives } from '../../protocol/Directives.ts';
import type { TimedInput, WorldInput } from '../../protocol/WorldInput.ts';
import { mapTexts } from './mapTexts.ts';
import { mapTraffic } from './mapTraffic.ts';
import type { PasswordPositions } from './PasswordPositions.ts';
import { findPasswordVariables, mapTextPasswords, PASSWORD_FILE, PROMPT } from './textPasswords.ts';

const SENTENCE_KEY = /^(?:en|zh|label)$/;
const DATA_KEY = /^(?:text|error|words|like|reply)$/;
const ENDS_IN_PROMPT = new RegExp(`${PROMPT}$`);
const IS_PASSWORD_FILE = new RegExp(`${PASSWORD_FILE}$`, 'i');

/** Returns a copy in which the `change` of `positions` has replaced every text. */
export function mapPasswords<Data>(data: Data, positions: PasswordPositions): Data {
  const variables = new Set<string>();
  mapTexts(data, (text, key) => {
    if (key === 'text') for (const name of findPasswordVariables(text)) variables.add(name);
    return text;
  });
  return new Visitor(positions, [...variables]).visit(data, '') as Data;
}

class Visitor {
  readonly #positions: PasswordPositions;
  readonly #variables: readonly string[];
  /** The terminals in which the next typed line is a password. */
  readonly #prompting = new Set<unknown>();

  constructor(positions: PasswordPositions, variables: readonly string[]) {
    this.#positions = positions;
    this.#variables = variables;
  }

  /** @param key the name of the field that holds the data, or its list */
  visit(data: unknown, key: string): unknown {
    if (typeof data === 'string') return this.#inText(data, key);
    if (Array.isArray(data)) return this.#inList(data, key);
    if (!isRecord(data) || data['type'] === 'outside.data') return data;
    if (key === 'config') return this.#positions.inConfig(data as Directives);
    const special = this.#inSpecialFields(data);
    const fields = Object.entries(data).map(([name, value]) => [
      name,
      special[name] ?? this.visit(value, name),
    ]);
    return Object.fromEntries(fields);
  }

  #inList(list: readonly unknown[], key: string): readonly unknown[] {
    const positions = this.#positions;
    if (key === 'argv') return positions.inCommand(list as string[]);
    if (key === 'source') return positions.inProgram(list.join('\n')).split('\n');
    const items = list.map((item) => this.visit(item, key === 'i' ? '' : key));
    const inTraffic = (inputs: readonly TimedInput[]): readonly TimedInput[] =>
      mapTraffic(inputs, (argv) => positions.inCommand(argv));
    if (key === 'inputs' && items.every((item) => isRecord(item) && 'input' in item))
      return inTraffic(items as TimedInput[]);
    if (key !== 'i') return items;
    const packed = (items as [number, WorldInput][]).map(([atUs, input]) => ({ atUs, input }));
    return inTraffic(packed).map(({ atUs, input }) => [atUs, input]);
  }

  /** Returns the fields that are passwords because of another field. */
  #inSpecialFields(fields: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
    const { type, setting, values, path, text, terminal } = fields;
    const positions = this.#positions;
    const asPassword = (line: string): string => positions.change(line, 'password');
    if (typeof setting === 'string' && Array.isArray(values))
      return { values: values.map((one) => positions.inArgument(setting, String(one))) };
    if (typeof text !== 'string') return {};
    if (typeof path === 'string' && IS_PASSWORD_FILE.test(path) && /^\S+\s*$/.test(text))
      return { text: text.replace(/\S+/, asPassword) };
    if (type !== 'terminal.type') return {};
    const isAnswer = this.#prompting.delete(terminal);
    if (ENDS_IN_PROMPT.test(text)) this.#prompting.add(terminal);
    return isAnswer ? { text: this.#inText(text.replace(/.+/, asPassword), 'text') } : {};
  }

  #inText(text: string, key: string): string {
    const positions = this.#positions;
    if (key === 'source') return positions.inProgram(text);
    if (key === 'directives') return positions.inOptions(text);
    const isSentence = SENTENCE_KEY.test(key);
    if (!/[\s=:]/.test(text))
      return positions.change(text, isSentence || DATA_KEY.test(key) ? 'data' : 'name');
    const replaced = mapTextPasswords(text, this.#variables, (password, isHash) =>
      positions.change(password, isSentence ? 'mention' : isHash ? 'hash' : 'password'),
    );
    return positions.change(replaced, 'data');
  }
}
