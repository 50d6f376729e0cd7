/** Connects the search field of a page to its list of results. */
import { pageLanguage, WORDS } from '../words.ts';
import { SearchIndex, type Found, type Section } from './SearchIndex.ts';
import { fetchPackedJson } from '../../ui/fetchPackedJson.ts';

export async function startSearch(search: HTMLElement): Promise<void> {
  const field = search.querySelector('input');
  const results = search.querySelector('output');
  if (field === null || results === null) return;
  const { root = '' } = document.body.dataset;
  const language = pageLanguage();
  const index = await fetchIndex([
    `${root}guide/search-${language}.bin`,
    `${root}manual/search.bin`,
  ]);
  const show = (): void => {
    const found = index?.find(field.value) ?? [];
    const problem = WORDS[index === null ? 'searchFailed' : 'noResults'][language];
    if (field.value.trim() === '') results.replaceChildren();
    else if (found.length === 0) results.replaceChildren(element('p', problem));
    else results.replaceChildren(...found.map((one) => linkTo(one, root)));
  };
  field.addEventListener('input', show);
  search.addEventListener('keydown', (event) => onKey(event, field, results));
  // A result on the same page does not load a new document, which would have closed the list.
  results.addEventListener('click', () => setTimeout(() => results.replaceChildren()));
  show();
}

async function fetchIndex(urls: readonly string[]): Promise<SearchIndex | null> {
  try {
    const parts = urls.map(async (url) => (await fetchPackedJson(url)) as Section[]);
    return new SearchIndex((await Promise.all(parts)).flat());
  } catch {
    return null;
  }
}

function onKey(event: KeyboardEvent, field: HTMLInputElement, results: HTMLElement): void {
  if (event.isComposing) return;
  const stops: HTMLElement[] = [field, ...results.querySelectorAll('a')];
  const at = stops.indexOf(event.target as HTMLElement);
  if (event.key === 'ArrowDown') stops[at + 1]?.focus();
  else if (event.key === 'ArrowUp') stops[at - 1]?.focus();
  else if (event.key === 'Enter' && at === 0) stops[1]?.click();
  else if (event.key === 'Escape') {
    field.value = '';
    field.focus();
    results.replaceChildren();
  } else return;
  event.preventDefault();
}

function linkTo({ url, page, heading, excerpt }: Found, root: string): HTMLElement {
  const link = document.createElement('a');
  link.href = root + url;
  link.append(
    element('b', heading === page ? page : `${page} › ${heading}`),
    element('span', excerpt),
  );
  return link;
}

function element(name: string, text: string): HTMLElement {
  return Object.assign(document.createElement(name), { textContent: text });
}
