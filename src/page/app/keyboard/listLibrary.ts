/** The search's rows for what Learn and the *New* menu offer. */
import type { T } from '../../views/shared/language/useT.ts';
import { CHALLENGES, COURSES } from '../../../content/lessons/courses.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { SearchIndex, type Findable } from '../../../text/search/SearchIndex.ts';
import { canOpenStart } from '../../store/layout.ts';
import { openLearn } from '../../store/learn.ts';
import type { SavedRun } from '../../store/saved/SavedRun.ts';
import type { CommandRow } from '../../ui/CommandBox.tsx';
import { findableLesson, findableRun } from '../../views/learn/topics/findable.ts';
import { formatWhen } from '../../views/dialogs/savedRuns/formatWhen.ts';
import { leaveFor, openSavedRun } from '../../views/dialogs/savedRuns/leaveFor.ts';
import { openExercise } from '../../views/learn/topics/openExercise.ts';
import { runTitle } from '../../views/dialogs/savedRuns/runTitle.ts';
import { builtInRuns } from '../scenarios/builtInRuns.ts';
import type { Workspace } from '../../store/session/session.ts';

interface LibraryRow extends CommandRow {
  readonly describe: () => Findable;
  /** The index ignores a number that no row has, but a number identifies a saved run, as in "Run 12". */
  readonly mustMatchNumbers?: boolean;
}

const RELATED_PER_KIND = 5;

/** The rows are indexed in the browser, because a course adds its own lessons and runs. */
export function listLibrary(
  workspace: Workspace,
  t: T,
  language: keyof LocalizedText,
  saved: readonly SavedRun[],
) {
  const kinds = canOpenStart(workspace.session) ? listKinds(workspace, t, language, saved) : [];
  let indexes: readonly SearchIndex<LibraryRow>[] | undefined;
  return {
    rows: kinds.flat(),
    /** Finds rows by their content, in addition to their names. */
    findRelated(query: string): readonly CommandRow[] {
      indexes ??= kinds.map((rows) => new SearchIndex(rows, (row) => row.describe()));
      const numbers = numbersIn(query);
      const isAllowed = ({ name, mustMatchNumbers }: LibraryRow): boolean =>
        !mustMatchNumbers || numbers.every((number) => numbersIn(name).includes(number));
      return indexes.flatMap((index) =>
        index.filter(query).filter(isAllowed).slice(0, RELATED_PER_KIND),
      );
    },
  };
}

function numbersIn(text: string): readonly string[] {
  return text.match(/\d+/g) ?? [];
}

function listKinds(
  workspace: Workspace,
  t: T,
  language: keyof LocalizedText,
  saved: readonly SavedRun[],
): readonly (readonly LibraryRow[])[] {
  const runs = builtInRuns(workspace);
  // Only a lesson's title is shown, because a sentence might answer one of its questions.
  const lessons = COURSES.flatMap((course) =>
    course.lessons.map((lesson) => ({
      name: CHALLENGES.includes(lesson)
        ? t('topics.challenge', { title: lesson.title[language] })
        : `${t('topbar.place_learn')}: ${lesson.title[language]}`,
      run: () => openExercise(workspace, lesson),
      describe: () => findableLesson(lesson, course, runs),
    })),
  );
  const scenarios = runs.map((one) => ({
    name: `${t('topbar.scenario')}: ${one.title}`,
    run: () => void leaveFor(workspace, one.open),
    describe: () => findableRun(one),
  }));
  const yours = saved.map((one) => {
    const title = runTitle(one);
    const when = one.keptAtMs > 0 ? ` · ${formatWhen(one.keptAtMs, Date.now(), language)}` : '';
    const text = (one.miniature?.outcome.lost ?? 0) > 0 ? 'lost writes' : '';
    return {
      name: `${t('topbar.savedRuns')}: ${title}${when}`,
      run: () => void openSavedRun(workspace, one),
      describe: () => ({ title, topic: `${when} ${t('savedRuns.yoursWords')}`, text }),
      mustMatchNumbers: true,
    };
  });
  const topics = COURSES.map(({ name, title }) => ({
    name: `${t('topics.topic')}: ${title[language]}`,
    run: () => openLearn(name),
    describe: () => ({ title: `${title.en}\n${title.zh}`, topic: '', text: '' }),
  }));
  return [lessons, scenarios, topics, yours];
}
