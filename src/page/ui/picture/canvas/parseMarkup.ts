/** Reads the markup that `svgMarkup.ts` writes. Unlike `DOMParser`, it creates no document. */

export type MarkupAttributes = Readonly<Record<string, string | undefined>>;

export interface MarkupElement {
  readonly name: string;
  readonly attributes: MarkupAttributes;
  readonly children: MarkupElement[];
  text: string;
}

const TOKEN = /<(\/?)(\w+)([^>]*)>|[^<]+/g;
const ATTRIBUTE = /([\w:-]+)="([^"]*)"/g;

/** @returns all elements in the order of their start tags, so the first one is the root */
export function parseMarkup(markup: string): readonly MarkupElement[] {
  const elements: MarkupElement[] = [];
  const open: MarkupElement[] = [];
  for (const [token, slash, name, rest = ''] of markup.matchAll(TOKEN)) {
    const parent = open.at(-1);
    if (name === undefined) {
      if (parent !== undefined) parent.text += unescaped(token);
    } else if (slash === '/') open.pop();
    else {
      const element = { name, attributes: parseAttributes(rest), children: [], text: '' };
      elements.push(element);
      parent?.children.push(element);
      if (!rest.endsWith('/')) open.push(element);
    }
  }
  return elements;
}

function parseAttributes(markup: string): MarkupAttributes {
  const attributes: Record<string, string> = {};
  for (const [, name = '', value = ''] of markup.matchAll(ATTRIBUTE))
    attributes[name] = unescaped(value);
  return attributes;
}

function unescaped(text: string): string {
  return text.replaceAll(/&#(\d+);/g, (_entity, code) => String.fromCodePoint(Number(code)));
}
