/**
 * Parses a published runbook. The English and the Chinese page must give the same result. A page has
 * four sections, in this order:
 *
 * 1. "Before you start" sets shell variables. The tests replace each address with one from
 *    `situations.ts`.
 * 2. "Steps" is a numbered list of `redis-cli` commands, each followed by comments with lines of its
 *    reply, in which `…` matches any text. An HTML comment that begins with `test:` stands for an
 *    action in the prose, such as starting a service.
 * 3. "How to abort" has paths that begin in bold, as "After steps 1 to 3" or "During step 2".
 * 4. "What you can lose" has the table of crashes.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { marked, type Token, type Tokens } from 'marked';

export interface Action {
  /** A check only reads, so it can be repeated. A manual action is one that the prose describes. */
  readonly kind: 'command' | 'check' | 'manual';
  readonly text: string;
  /** The lines that the reply must have. */
  readonly expected: readonly string[];
}

export interface AbortPath {
  readonly moment: 'After' | 'During';
  readonly steps: readonly number[];
  readonly actions: readonly Action[];
}

export interface Runbook {
  /** The shell variables, with the values of the page's example. */
  readonly variables: Readonly<Record<string, string>>;
  readonly steps: readonly (readonly Action[])[];
  readonly aborts: readonly AbortPath[];
  /** The step numbers in the table of crashes, by row and column. */
  readonly riskySteps: readonly (readonly (readonly number[])[])[];
}

export const RUNBOOK_NAMES = readdirSync('guide/en').flatMap(
  (file) => /^runbook-(.*)\.md$/.exec(file)?.[1] ?? [],
);

const CHECK = / (INFO|CKQUORUM|GET-MASTER-ADDR-BY-NAME)\b/;
const parsed = new Map<string, Runbook>();

export function runbookText(name: string, language = 'en'): string {
  return readFileSync(`guide/${language}/runbook-${name}.md`, 'utf8');
}

export function readRunbook(name: string): Runbook {
  const runbook = parsed.get(name) ?? parseRunbook(runbookText(name));
  parsed.set(name, runbook);
  return runbook;
}

export function parseRunbook(text: string): Runbook {
  const [, before = '', steps = '', aborts = '', losses = ''] = text.split(/^## .*/m);
  const table = marked.lexer(losses).find(({ type }) => type === 'table') as Tokens.Table;
  return {
    variables: Object.fromEntries([...before.matchAll(/^(\w+)=(.*)/gm)].map((one) => one.slice(1))),
    steps: marked
      .lexer(steps)
      .flatMap((token) => (token.type === 'list' ? (token as Tokens.List).items : []))
      .map(({ tokens }) => tokens.flatMap(parseActions)),
    aborts: parseAborts(aborts),
    riskySteps: table.rows.map((row) => row.slice(1).map((cell) => numbersIn(cell.text))),
  };
}

export function stepRange(first: number, last: number): readonly number[] {
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}

function parseAborts(text: string): readonly AbortPath[] {
  return text
    .split(/^\*\*/m)
    .slice(1)
    .map((path) => {
      const [title = ''] = path.split('**');
      const [first = 0, last = first] = numbersIn(title);
      return {
        moment: /During|期间/.test(title) ? 'During' : 'After',
        steps: stepRange(first, last),
        actions: marked.lexer(path).flatMap(parseActions),
      };
    });
}

function parseActions(token: Token): readonly Action[] {
  const manual = /^<!-- test: (.*) -->/.exec(token.raw)?.[1];
  if (manual !== undefined) return [{ kind: 'manual', text: manual, expected: [] }];
  if (token.type !== 'code') return [];
  return (token as Tokens.Code).text.split(/\n(?!#)/).map((part) => {
    const [text = '', ...expected] = part.split('\n# ');
    if (!/^redis-cli -u \$\w+ [\w $-]+$/.test(text) || expected.length === 0)
      throw new Error(`this is not a redis-cli command with its reply: ${part}`);
    return { kind: CHECK.test(text) ? 'check' : 'command', text, expected };
  });
}

function numbersIn(text: string): readonly number[] {
  return (text.match(/\d+/g) ?? []).map(Number);
}
