/** The pages of Learn, and the tab under which each is listed. */
import { COURSES, EXERCISES, LESSONS } from '../../../../content/lessons/courses.ts';
import { TOPICS, type Topic } from '../../../../content/lessons/topics.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import type { LocalizedText } from '../../../../model/protocol/LocalizedText.ts';
import type { T } from '../../shared/language/useT.ts';
import { pageOfFilter, QUESTION_FILTERS, type QuestionFilter } from '../questions/listQuestions.ts';
import type { BuiltInRun } from './BuiltInRun.ts';

export const LEARN_TABS = ['questions', 'lessons', 'practice', 'lecturers'] as const;
type LearnTab = (typeof LEARN_TABS)[number];

export interface LearnEntry {
  /** The end of the page's address. */
  readonly name: string;
  readonly title: string;
  readonly tab: LearnTab;
  /** The lessons, labs and challenges that the page lists. */
  readonly exercises: readonly Lesson[];
  readonly topic?: Topic | undefined;
  readonly filter?: QuestionFilter;
}

/** The page of a lecturer's own course, and the home of its runs. */
export const OWN_PAGE = 'own';

const PRACTICE = EXERCISES.filter(({ challenge }) => challenge !== undefined);

/** A lecturer's course comes first among the lessons. */
export function listPages(
  runs: readonly Pick<BuiltInRun, 'home'>[],
  t: T,
  language: keyof LocalizedText,
): readonly LearnEntry[] {
  const hasOnlyOwnRuns = runs[0]?.home === OWN_PAGE && COURSES[0]?.name !== OWN_PAGE;
  const page = (tab: LearnTab, name: string, title: string, exercises: readonly Lesson[] = []) => ({
    tab,
    name,
    title,
    exercises,
  });
  return [
    ...QUESTION_FILTERS.map((filter) => ({
      ...page('questions', pageOfFilter(filter), t(`questions.filter_${filter}`)),
      filter,
    })),
    ...(hasOnlyOwnRuns ? [page('lessons', OWN_PAGE, t('topics.own'))] : []),
    ...COURSES.map(({ name, title, lessons }) => ({
      ...page('lessons', name, title[language], lessons),
      topic: TOPICS.find((topic) => topic.name === name),
    })),
    page('practice', 'practice', t('topics.exercises'), PRACTICE),
    page('practice', 'runbooks', t('topics.runbooks')),
    page('practice', 'errors', t('topics.errors')),
    page('lecturers', 'lecturers', t('topics.tab_lecturers')),
  ];
}

/** `start`, and any other name that no page has, opens the beginning of the lessons. */
export function findPage(
  pages: readonly LearnEntry[],
  wanted: string | undefined,
): LearnEntry | undefined {
  return pages.find(({ name }) => name === wanted) ?? pages.find(({ tab }) => tab === 'lessons');
}

/** Returns the exercises whose progress a tab shows. */
export function exercisesOfTab(tab: LearnTab): readonly Lesson[] {
  if (tab === 'lessons') return LESSONS;
  return tab === 'practice' ? PRACTICE : [];
}
