/** The list of pages beside a page of the guide or the manual. */
import { marked, type Tokens } from 'marked';
import { linkFrom } from './addresses.ts';

export interface NavigationGroup {
  readonly title: string;
  readonly isNumbered: boolean;
  readonly links: readonly { readonly text: string; readonly address: string }[];
}

/**
 * Reads the navigation from an index page. Each heading that is followed by a list of links is a group,
 * with the first link of each item.
 */
export function navigationOf(
  source: string,
  documents: ReadonlyMap<string, string>,
): readonly NavigationGroup[] {
  const groups: NavigationGroup[] = [];
  let title = '';
  for (const token of marked.lexer(documents.get(source) ?? '')) {
    if (token.type === 'heading') title = token.text;
    if (token.type !== 'list') continue;
    const links = (token as Tokens.List).items.map(({ text }) =>
      /^\[([^\]]+)\]\(([^)#]+)\)/.exec(text),
    );
    if (links.includes(null)) continue;
    groups.push({
      title,
      isNumbered: (token as Tokens.List).ordered,
      links: links.map((link) => ({
        text: link?.[1] ?? '',
        address: (linkFrom(source, link?.[2] ?? '', documents) ?? '').replace(/^(\.\.\/)+/, ''),
      })),
    });
  }
  return groups;
}
