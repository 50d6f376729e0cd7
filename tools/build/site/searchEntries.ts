/** Collects the search's entries for the guide, the manual and the settings. */
import type { Passage, SearchEntry } from '../../../src/text/search/SearchEntry.ts';
import { WORDS } from '../../../src/page/site/words.ts';
import { addressOf, findTranslation, languageOf } from './addresses.ts';
import { MYTHS } from '../../../src/content/lessons/myths/myths.ts';
import { findAnswer } from './answerPages.ts';
import { checkedEntries } from './checkedEntries.ts';
import { OTHER_TITLES, SYMPTOM_TITLES } from './otherTitles.table.ts';
import { NUMBER, renderMarkdown } from './renderMarkdown.ts';
import { SETTINGS } from './settings.table.ts';

/** A paragraph that begins with a link to a run describes that run, and is not part of the answer. */
const RUN_PARAGRAPH = /^\[[^\]]+\]\(run:.*$/gm;
const TROUBLESHOOTING = /^guide\/en\/(?:errors|troubleshooting)\.md$/;

interface Section {
  readonly passage: Passage;
  readonly messages: readonly string[];
}

export function searchEntries(documents: ReadonlyMap<string, string>): readonly SearchEntry[] {
  const pages = new Map(
    [...documents].map(([source, text]) => [addressOf(source), sectionsOf(source, text)]),
  );
  const sources = [...documents.keys()].filter((source) => languageOf(source) === 'en');
  const sections = sources.flatMap((source) => {
    const english = pages.get(addressOf(source)) ?? [];
    const chinese = pages.get(findTranslation(source, documents) ?? '') ?? [];
    // Sections are paired by position. A page with other sections than its original is listed apart.
    if (chinese.length !== english.length)
      return [...english, ...chinese].map((section) => entryOf(source, section));
    return english.map((section, at) => ({
      ...entryOf(source, section),
      zh: chinese[at]?.passage,
    }));
  });
  const settings = Object.entries(SETTINGS).map(([heading, { source, en, zh }]): SearchEntry => {
    const url = addressOf(source);
    const translated = findTranslation(source, documents) ?? url;
    return {
      kind: 'setting',
      en: { url, page: WORDS.settings.en, heading, text: en },
      zh: { url: translated, page: WORDS.settings.zh, heading, text: zh },
    };
  });
  return [...sections.filter(({ en }) => en.text !== ''), ...settings, ...checkedEntries()];
}

function entryOf(source: string, { passage, messages }: Section): SearchEntry {
  const answer = findAnswer(source);
  const otherTitles = answer ? otherWordingsOf(answer.name) : OTHER_TITLES[passage.url];
  const symptoms = SYMPTOM_TITLES[passage.url.replace('guide/troubleshooting.html#', '')];
  const isError = TROUBLESHOOTING.test(source) && messages.length > 0;
  return {
    kind: symptoms ? 'symptom' : isError ? 'error' : kindOf(source),
    en: passage,
    otherTitles: symptoms ?? otherTitles,
    messages: isError ? messages : undefined,
  };
}

function otherWordingsOf(name: string): readonly string[] {
  const myths = MYTHS.filter(({ answer }) => answer === name);
  return [...(OTHER_TITLES[name] ?? []), ...myths.flatMap(({ claim }) => [claim.en, claim.zh])];
}

function kindOf(source: string): SearchEntry['kind'] {
  if (findAnswer(source)) return 'question';
  if (source === 'guide/en/questions.md') return 'reference';
  if (/\/reference\/|\/README|^(?!README)[A-Z]+\.md/.test(source)) return 'reference';
  return source.startsWith('guide/') ? 'guide' : 'manual';
}

function sectionsOf(source: string, markdown: string): readonly Section[] {
  const prose = source.startsWith('guide/')
    ? markdown.replaceAll(RUN_PARAGRAPH, '').replaceAll(NUMBER, '…')
    : markdown;
  const { title, sections } = renderMarkdown(prose, {
    link: () => null,
    block: String,
    paragraph: String,
  });
  return sections.map(({ id, heading, text, messages }, at) => ({
    passage: { url: addressOf(source) + (at === 0 ? '' : `#${id}`), page: title, heading, text },
    messages,
  }));
}
