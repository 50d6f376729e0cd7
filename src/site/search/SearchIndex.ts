/** Finds the sections of the guide and the manual that have all the words of a query. */
import MiniSearch from 'minisearch';

export interface Section {
  /** The address, relative to the root of the site. */
  readonly url: string;
  readonly page: string;
  readonly heading: string;
  readonly text: string;
}

export interface Found extends Omit<Section, 'text'> {
  readonly excerpt: string;
}

const RESULTS_MAX = 8;
const EXCERPT = { before: 40, length: 130 };
/** The guide explains a term, whereas the manual mostly uses it. */
const GUIDE_BOOST = 2;

export class SearchIndex {
  readonly #sections: readonly Section[];
  readonly #index = new MiniSearch({ fields: ['page', 'heading', 'text'], tokenize });

  constructor(sections: readonly Section[]) {
    this.#sections = sections;
    this.#index.addAll(sections.map((section, id) => ({ ...section, id })));
  }

  find(query: string): readonly Found[] {
    // A pasted error or log line has addresses and times that no page has.
    const withoutNumbers = query.replaceAll(/\S*\d\S*/g, ' ');
    const exact = this.#search(query);
    return exact.length > 0 ? exact : this.#search(withoutNumbers);
  }

  #search(query: string): readonly Found[] {
    const results = this.#index.search(query, {
      combineWith: 'AND',
      prefix: (_term, at, terms) => at === terms.length - 1,
      boost: { heading: 4, page: 2 },
      boostDocument: (id: number) =>
        this.#sections[id]?.url.startsWith('guide/') ? GUIDE_BOOST : 1,
    });
    return results.slice(0, RESULTS_MAX).map(({ id, terms }) => {
      const { text, ...section } = this.#sections[id as number] as Section;
      return { ...section, excerpt: excerptOf(text, terms[0] ?? '') };
    });
  }
}

function excerptOf(text: string, term: string): string {
  const start = Math.max(0, text.toLowerCase().indexOf(term) - EXCERPT.before);
  const end = start + EXCERPT.length;
  const cut = text.slice(start, end);
  const opened = start > 0 ? cut.replace(/^\w*/, '…') : cut;
  return end < text.length ? opened.replace(/\w*$/, '…') : opened;
}

/** Chinese has no spaces between words, so each pair of adjacent characters is a term. */
function tokenize(text: string): string[] {
  const runs = text.match(/\p{Script=Han}+|[\p{Script=Latin}\d]+/gu) ?? [];
  return runs.flatMap((run) =>
    /\p{Script=Han}{2}/u.test(run)
      ? Array.from({ length: run.length - 1 }, (_, at) => run.slice(at, at + 2))
      : run,
  );
}
