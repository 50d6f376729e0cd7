/**
 * A Vite plugin that replaces named constants with their values: `words[row + SocketField.bits]` →
 * `words[row + 1]`.
 *
 * V8 decides whether to inline a function by its bytecode size. The engine's inner loops use typed
 * arrays with named field offsets, and a name takes three times as much bytecode as a number. With
 * folding, a heartbeat takes 10 % fewer instructions. Only immutable tables are folded: `const Name
 * = { a: 1 } as const` at the top level of a module, with only integer values. A top-level
 * statement that declares the same name anywhere inside itself may shadow the table, so that name
 * is not folded there.
 */
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import MagicString from 'magic-string';
import { parseAst } from 'vite';
import { blankBodies } from './blankBodies.mjs';
import { editedCode } from './editedCode.mjs';

const TABLE = /^(?:export )?const (\w+) = \{([^}]*)\} as const;/gm;
const COMMENT = /\/\*[\s\S]*?\*\/|\/\/.*$/gm;
const ENTRY = /^(\w+): (-?(?:0x[\da-f_]+|[\d_]+))$/i;
const IMPORT = /^import \{([^}]*)\} from ["'](\.[^"']*\.ts)["'];/gm;

/** @typedef {Map<string, number>} Table */
/** @typedef {import('vite').ESTree.Node} Node */

/** @returns {import('vite').Plugin} */
export function foldConstants() {
  /** @type {Map<string, Map<string, Table>>} */
  const known = new Map();
  const tablesIn = (/** @type {string} */ file) => {
    const tables = known.get(file) ?? readTables(readFileSync(file, 'utf8'));
    known.set(file, tables);
    return tables;
  };
  return {
    name: 'slotscope:fold-constants',
    apply: 'build',
    buildStart: () => known.clear(),
    transform: {
      filter: { id: /\/src\/.*\.ts$/ },
      handler(code, id) {
        const tables = tablesInSight(code, id, tablesIn);
        if (tables.size === 0) return null;
        const names = [...tables.keys()];
        const mentionsTable = (/** @type {string} */ text) =>
          names.some((name) => text.includes(name));
        const folded = new MagicString(code);
        const found = this.parse(blankBodies(code, mentionsTable))
          .body.filter(({ start, end }) => mentionsTable(code.slice(start, end)))
          .flatMap((statement) => readingsIn(statement, tables));
        for (const { start, end, number } of found)
          folded.overwrite(start, end, number < 0 ? `(${number})` : String(number));
        return editedCode(folded, this.environment);
      },
    },
  };
}

/**
 * Finds the `as const` objects in a source file whose values are all integers. This plugin calls
 * such an object a table.
 *
 * @param {string} source
 */
export function readTables(source) {
  const found = [...source.matchAll(TABLE)].flatMap(({ 1: name = '', 2: body = '', index }) => {
    const table = readTable(body);
    return table === null ? [] : [{ name, table, index }];
  });
  // Text in a comment, string or function may only look like a top-level declaration.
  const statements = found.length > 0 ? parseAst(source, { lang: 'ts' }).body : [];
  const declared = found.filter(({ index }) => statements.some(({ start }) => start === index));
  return new Map(declared.map(({ name, table }) => [name, table]));
}

/** @param {string} body the text between the braces */
function readTable(body) {
  const entries = body
    .replace(COMMENT, '')
    .split(',')
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '');
  /** @type {Table} */
  const table = new Map();
  for (const entry of entries) {
    const [, key, number] = ENTRY.exec(entry) ?? [];
    if (key === undefined || number === undefined) return null;
    table.set(key, Number(number.replaceAll('_', '')));
  }
  return table;
}

/**
 * Collects the constant integer tables that a module declares or imports, by their local names.
 *
 * @param {string} code without types
 * @param {string} id
 * @param {(file: string) => Map<string, Table>} tablesIn
 */
function tablesInSight(code, id, tablesIn) {
  const tables = new Map(tablesIn(id));
  for (const [, names = '', from = ''] of code.matchAll(IMPORT)) {
    const theirs = tablesIn(resolve(dirname(id), from));
    for (const words of names.split(',')) {
      const [name = '', local = name] = words.trim().split(' as ');
      const table = theirs.get(name);
      if (table !== undefined) tables.set(local, table);
    }
  }
  return tables;
}

/**
 * Finds every `Name.key` expression in a top-level statement where `Name` is one of the constant
 * integer objects in `tables`.
 *
 * @param {Node} statement
 * @param {Map<string, Table>} tables
 */
function readingsIn(statement, tables) {
  const nodes = nodesIn(statement, []);
  const declared = new Set(nodes.flatMap(bindingsOf).flatMap(namesIn));
  return nodes.flatMap((node) => {
    if (node.type !== 'MemberExpression' || node.computed) return [];
    const { object, property, start, end } = node;
    if (object.type !== 'Identifier' || declared.has(object.name)) return [];
    const number = tables.get(object.name)?.get(property.name);
    return number === undefined ? [] : [{ start, end, number }];
  });
}

/**
 * The binding patterns with which a syntax node declares names.
 *
 * @param {Node} node
 * @returns {readonly unknown[]}
 */
function bindingsOf(node) {
  if (node.type === 'CatchClause') return [node.param];
  // Syntax nodes that declare a variable, function or class have an `id`. Function nodes also have
  // `params`.
  return ['id' in node ? node.id : null, 'params' in node ? node.params : null];
}

/**
 * Returns the variable names that a binding pattern, or a list of patterns, declares. Default
 * values and property keys inside a pattern are not declarations and are skipped.
 *
 * @param {unknown} pattern
 * @returns {string[]}
 */
function namesIn(pattern) {
  if (Array.isArray(pattern)) return pattern.flatMap(namesIn);
  const node = /** @type {Node | null} */ (pattern);
  if (node?.type === 'Identifier') return [node.name];
  if (node?.type === 'ObjectPattern') return namesIn(node.properties);
  if (node?.type === 'Property') return namesIn(node.value);
  if (node?.type === 'ArrayPattern') return namesIn(node.elements);
  if (node?.type === 'AssignmentPattern') return namesIn(node.left);
  return node?.type === 'RestElement' ? namesIn(node.argument) : [];
}

/**
 * Appends every node of a syntax tree to `nodes`.
 *
 * @param {unknown} value
 * @param {Node[]} nodes
 */
function nodesIn(value, nodes) {
  if (value === null || typeof value !== 'object') return nodes;
  if ('type' in value) nodes.push(/** @type {Node} */ (value));
  for (const child of Object.values(value)) nodesIn(child, nodes);
  return nodes;
}
