/** The parts of the site that lead from one common question to others. */
import { createElement, type ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { ANSWERS, type CommonQuestion } from '../../../src/content/guide/answers/answers.table.ts';
import { WORDS, type SiteLanguage } from '../../../src/page/site/words.ts';
import { addressOf, languageOf, rootOf, type Documents } from './addresses.ts';
import type { NavigationGroup } from './navigation.ts';

import { titleOf } from './titleOf.ts';

/** @returns undefined if the document is not an answer */
export function findAnswer(source: string): CommonQuestion | undefined {
  return ANSWERS.find(({ name }) => source === sourceOf(name, languageOf(source)));
}

/** Lists the questions about a subject. Each link has the anchor that its answer had in earlier releases. */
export function renderSubject(subject: string, source: string, documents: Documents): string {
  const root = rootOf(addressOf(source));
  const itemOf = ({ name }: CommonQuestion): ReactNode => {
    const { text, address } = linkTo(name, languageOf(source), documents);
    return createElement(
      'li',
      { key: name },
      createElement('a', { id: name, href: root + address }, text),
    );
  };
  const items = ANSWERS.filter((one) => one.subject === subject).map(itemOf);
  return renderToStaticMarkup(createElement('ul', { 'data-subject': subject }, items));
}

export function listRelated(
  { related }: CommonQuestion,
  language: SiteLanguage,
  documents: Documents,
): NavigationGroup {
  const all = {
    text: WORDS.allQuestions[language],
    address: addressOf(`guide/${language}/questions.md`),
  };
  const links = [...related.map((name) => linkTo(name, language, documents)), all];
  return { title: WORDS.related[language], isNumbered: false, links };
}

function sourceOf(name: string, language: SiteLanguage): string {
  return `guide/${language}/answers/${name}.md`;
}

function linkTo(
  name: string,
  language: SiteLanguage,
  documents: Documents,
): NavigationGroup['links'][number] {
  const source = sourceOf(name, language);
  return { text: titleOf(documents.get(source)), address: addressOf(source) };
}
