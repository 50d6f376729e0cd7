/** Parses YAML or JSON strictly, into trees that know their places. */
import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments, visit } from 'yaml';
import type { Document, ParsedNode, Scalar, YAMLMap } from 'yaml';
import type { Place } from '../../shell/Origins.ts';
import { Refusal } from '../Refusal.ts';
import { pathTo, Tree, type Syntax, type TreeParts } from './Tree.ts';

/** Anchors may multiply a file's values up to this number, which stops an exponential expansion. */
const VALUES_MAX = 2_000_000;
const DEPTH_MAX = 100;
const STYLES: Readonly<Record<string, Syntax['style']>> = {
  PLAIN: 'plain',
  BLOCK_LITERAL: 'literal',
  BLOCK_FOLDED: 'folded',
};

/** @throws a Refusal for a syntax error or a template */
export function parseYaml(file: string, source: string): readonly Tree[] {
  return new Parser({ file, line: 1 }, source, 0, source).documents();
}

/**
 * Parses a string that holds YAML, such as the values in an Argo CD Application. Each character of
 * a template expression in it becomes an unknown, so that the offsets stay the same.
 */
export function parseEmbedded(tree: Tree): Tree {
  if (tree.peek === '') return tree;
  const { syntax } = tree.parts;
  const { text, at } = tree.placedText();
  const start = syntax?.style === 'literal' ? syntax.source.indexOf('\n', syntax.from) + 1 : 0;
  const parser =
    syntax === undefined || start === 0
      ? new Parser(at, masked(text), 0, null)
      : new Parser(at, masked(syntax.source.slice(start, syntax.to)), start, syntax.source);
  return parser.documents()[0] ?? tree.with({ content: null });
}

function masked(text: string): string {
  return text.replaceAll(/\{\{.*?\}\}/g, ({ length }) => '\uEBFF'.repeat(length));
}

class Parser {
  readonly #start: Place;
  readonly #text: string;
  readonly #offset: number;
  readonly #source: string | null;
  readonly #lines = new LineCounter();
  readonly #anchored = new Map<ParsedNode, ParsedNode | undefined>();
  #values = 0;

  /** @param source the whole file, in which `text` begins at `offset`. Null if it is not there as it is. */
  constructor(start: Place, text: string, offset: number, source: string | null) {
    this.#start = start;
    this.#text = text;
    this.#offset = offset;
    this.#source = source;
  }

  documents(): readonly Tree[] {
    const options = {
      schema: 'failsafe',
      uniqueKeys: false,
      prettyErrors: false,
      logLevel: 'silent',
    } as const;
    const documents = parseAllDocuments(this.#text, { ...options, lineCounter: this.#lines });
    return documents.flatMap((document) => {
      const [error] = document.errors;
      // The end of a message may quote the file, and thus a password.
      if (error) throw this.#refusal(error.pos[0], error.message.split(/: ["'[{]|\n/)[0] ?? '');
      this.#resolveAliases(document);
      const tree = this.#treeOf(document.contents, '', 0);
      return tree.children.length > 0 ? [tree] : [];
    });
  }

  #resolveAliases(document: Document.Parsed): void {
    const anchors = new Map<string, ParsedNode>();
    visit(document, {
      Node: (_, node) => {
        if (isAlias(node)) this.#anchored.set(node as ParsedNode, anchors.get(node.source));
        else if (node.anchor) anchors.set(node.anchor, node as ParsedNode);
      },
    });
  }

  #placeOf(offset: number): Place {
    const lines = this.#source === null ? 0 : this.#lines.linePos(offset).line - 1;
    return { ...this.#start, line: this.#start.line + lines };
  }

  #refusal(offset: number, reason: string): Refusal {
    const template = this.#text.search(/^[^#'"\n]*\{[{%]/m);
    if (template >= 0) return new Refusal('refuseTemplate', this.#placeOf(template));
    return new Refusal('refuseSyntax', this.#placeOf(offset), { reason });
  }

  #treeOf(given: ParsedNode | null, path: string, depth: number, key?: Syntax['key']): Tree {
    const node = isAlias(given) ? this.#anchored.get(given) : given;
    const [from = (key?.to ?? 0) - this.#offset + 1, to = from] = given?.range ?? [];
    if (node === undefined) throw this.#refusal(from, 'The alias has no anchor');
    if (++this.#values > VALUES_MAX || depth > DEPTH_MAX)
      throw this.#refusal(from, 'The values are nested too deeply, or the anchors expand too far');
    const at = this.#placeOf(key === undefined ? from : key.from - this.#offset);
    const style =
      isScalar(node) || node === null
        ? (STYLES[node?.type ?? 'PLAIN'] ?? 'quoted')
        : 'flow' in node && node.flow
          ? 'flow'
          : 'block';
    const [source, offset] = [this.#source, this.#offset];
    const syntax =
      source === null
        ? undefined
        : { source, style, from: from + offset, to: to + offset, ...(key && { key }) };
    return new Tree({
      content: this.#contentOf(node, path, depth + 1),
      path,
      at,
      syntax,
      tag: node?.tag,
    });
  }

  #contentOf(node: ParsedNode | null, path: string, depth: number): TreeParts['content'] {
    if (isMap(node)) return this.#entriesOf(node, path, depth);
    if (isSeq(node))
      return node.items.map((item, at) => this.#treeOf(item, `${path}[${at}]`, depth));
    return isScalar(node) ? textOf(node) : null;
  }

  /** As in Helm and kubectl, the last of two equal keys counts. */
  #entriesOf(map: YAMLMap.Parsed, path: string, depth: number): ReadonlyMap<string, Tree> {
    const merged = new Map<string, Tree>();
    const own = new Map<string, Tree>();
    for (const { key, value } of map.items) {
      if (!isScalar(key)) throw this.#refusal(map.range[0], 'A key is not a string');
      const name = String(key.value);
      const [from, to] = [key.range[0] + this.#offset, key.range[1] + this.#offset];
      const syntax = { from, to, isInFlow: map.flow === true };
      if (name !== '<<')
        own.set(name, after(own.get(name), this.#treeOf(value, pathTo(path, name), depth, syntax)));
      else
        for (const one of isSeq(value) ? value.items.toReversed() : [value])
          for (const entry of this.#treeOf(one, path, depth).entries) merged.set(...entry);
    }
    return new Map([...merged, ...own]);
  }
}

function after(earlier: Tree | undefined, tree: Tree): Tree {
  const isLost =
    earlier !== undefined && !earlier.isEmpty && earlier.parts.content !== tree.parts.content;
  return isLost ? tree.with({ replacedLine: earlier.at.line }) : tree;
}

function textOf({ value, type }: Scalar): string | null {
  const text = typeof value === 'string' ? value : '';
  return type === 'PLAIN' && /^(?:~|null|Null|NULL|)$/.test(text) ? null : text;
}
