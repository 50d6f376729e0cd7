/** Selects the common questions that Learn shows for a filter or a query. */
import { ANSWERS, SUBJECTS } from '../../../../content/guide/answers/answers.table.ts';
import { MYTHS } from '../../../../content/lessons/myths/myths.ts';
import type { SearchAnswer } from '../../../../text/search/AnswerIndex.ts';
import { SearchIndex } from '../../../../text/search/SearchIndex.ts';
import { QUESTIONS_PAGE } from '../../../store/learn.ts';

export const QUESTION_FILTERS = ['all', ...SUBJECTS, 'myths'] as const;
export type QuestionFilter = (typeof QUESTION_FILTERS)[number];

/** Returns the page of Learn that has a filter, such as `questions-sentinel`. */
export function pageOfFilter(filter: QuestionFilter): string {
  return filter === 'all' ? QUESTIONS_PAGE : `${QUESTIONS_PAGE}-${filter}`;
}

/** Returns the address of an answer, relative to the guide's folder. */
export function addressOfAnswer(name: string): string {
  return `answers/${name}.html`;
}

/** Returns the names of the answers, with the most asked first. */
export function listQuestions(filter: QuestionFilter): readonly string[] {
  return ANSWERS.filter(({ name, subject }) =>
    filter === 'myths'
      ? MYTHS.some(({ answer }) => answer === name)
      : filter === 'all' || filter === subject,
  ).map(({ name }) => name);
}

/** Indexes the questions' wordings, which the page has before the site's index has loaded. */
export function indexQuestions(titlesOf: (name: string) => readonly string[]): SearchIndex<string> {
  return new SearchIndex(listQuestions('all'), (name) => ({
    title: titlesOf(name).join('\n'),
    topic: ANSWERS.find((one) => one.name === name)?.subject ?? '',
    text: '',
  }));
}

/** Returns the questions among the site's results, followed by the others whose wording matches. */
export function findQuestions(
  query: string,
  results: readonly SearchAnswer[],
  wordings: SearchIndex<string>,
): readonly string[] {
  const found = results.flatMap(({ url }) =>
    listQuestions('all').filter((name) => url.endsWith(`/${addressOfAnswer(name)}`)),
  );
  return [...new Set([...found, ...wordings.filter(query)])];
}
