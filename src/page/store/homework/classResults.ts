/** The results in the class table. They stay in this tab, also across a reload, and are never sent. */
import { useStore } from 'zustand';
import { persist } from 'zustand/middleware';
import { createStore } from 'zustand/vanilla';
import type { FoundResult } from '../../../model/formats/homework/findResults.ts';
import { readResult } from '../../../model/formats/homework/resultText.ts';
import type { Work } from '../../../model/formats/homework/StudentResult.ts';
import { contentIdOf } from '../../../model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { readLesson } from '../../../model/formats/lessons/readLesson.ts';
import { writeLesson } from '../../../model/formats/lessons/writeLesson.ts';
import { designQuestion } from '../../../content/lessons/challenges/challengeRuns.ts';
import { EXERCISES } from '../../../content/lessons/courses.ts';
import {
  buildClassTable,
  type ClassTable,
  type Submission,
} from '../../../content/lessons/homework/classTable.ts';
import type { WorkCell } from '../../../content/lessons/homework/judgeWork.ts';
import { loadReleasedExercises } from '../../../content/lessons/released/releasedExercises.ts';
import { RELEASED_VERSIONS } from '../../../content/lessons/released/releasedVersions.table.ts';
import { openRun } from '../actions.ts';
import { openDialog } from '../layout.ts';
import { notify } from '../notices.ts';
import { openQuestion } from '../manyRuns/manyRuns.ts';
import { oneAtATime } from '../oneAtATime.ts';
import { tabStorage } from '../tabStorage.ts';
import { findCarried } from './carriedLessons.ts';
import { Replayer } from './Replayer.ts';
import type { Workspace } from '../session/session.ts';

interface ClassResults {
  readonly submissions: readonly Submission[];
  /** The lecturer's own lessons and challenges, newest first. */
  readonly ownLessons: readonly Lesson[];
  /** The exercises of earlier releases. They are loaded once a result needs one of them. */
  readonly released: readonly Lesson[];
  readonly table: ClassTable;
}

/** What the lecturer has added and chosen. The table is computed from it. */
interface ClassInputs {
  readonly results: readonly { readonly source: string; readonly found: FoundResult }[];
  /** The files of the lecturer's own lessons and challenges, newest first. */
  readonly lessons: readonly string[];
  /** The key of the assignment that the lecturer chose, or null for the commonest one. */
  readonly chosen: string | null;
}

const SUBMISSIONS_MAX = 2_000;
/** The table is rebuilt at most this often, so that the cores are left to the replays. */
const REDRAW_MS = 500;

export const classStore = createStore<ClassResults>()(() => ({
  submissions: [],
  ownLessons: [],
  released: [],
  table: { groups: [], shown: null, columns: [], rows: [], leftOut: [] },
}));

const inputsStore = createStore<ClassInputs>()(
  persist((): ClassInputs => ({ results: [], lessons: [], chosen: null }), {
    name: 'slotscope.classTable',
    storage: tabStorage<ClassInputs>(
      'classTable',
      ({ results, lessons }) => results.length + lessons.length === 0,
    ),
  }),
);

const inTurn = oneAtATime();
let replayer: Replayer | null = null;
let timer: ReturnType<typeof setTimeout> | undefined;

export function useClassTable(): ClassTable {
  return useStore(classStore, ({ table }) => table);
}

/** Adds the results that were found in some files, each of which has its name as `source`. */
export async function addResults(
  files: readonly { source: string; found: readonly FoundResult[] }[],
): Promise<void> {
  const all = files.flatMap(({ source, found }) =>
    found.map((one, at) => ({
      found: one,
      source: found.length > 1 ? `${source} #${at + 1}` : source,
    })),
  );
  const results = [...inputsStore.getState().results, ...all];
  if (results.length > SUBMISSIONS_MAX)
    return notify('fileTooManyResults', 'bad', { max: SUBMISSIONS_MAX });
  inputsStore.setState({ results });
  await loadClassTable();
}

/** Reads the results and the lessons that the table lacks, which after a reload are all of them. */
export function loadClassTable(): Promise<void> {
  return inTurn(async () => {
    const { results } = inputsStore.getState();
    const { submissions } = classStore.getState();
    const added: Submission[] = [];
    for (const { found, source } of results.slice(submissions.length))
      added.push({ source, label: found.label, read: await readResult(found) });
    const released =
      added.some(hasChangedExercise) && (await loadReleasedExercises().catch(report));
    // The lecturer may have cleared the table in the meantime.
    if (inputsStore.getState().results[0] !== results[0]) return;
    const { lessons } = inputsStore.getState();
    const { ownLessons } = classStore.getState();
    const isRead = lessons.length === ownLessons.length;
    update({
      submissions: [...submissions, ...added],
      ownLessons: isRead
        ? ownLessons
        : lessons.map((text) => readLesson(text)).filter((one) => typeof one !== 'string'),
      ...(released && { released }),
    });
  });
}

function hasChangedExercise({ read }: Submission): boolean {
  const isChanged = ({ exercise, content }: Work): boolean =>
    RELEASED_VERSIONS.some(([name, id]) => name === exercise && id === content) &&
    !EXERCISES.some((one) => one.name === exercise && contentIdOf(one) === content);
  return read.ok && read.value.works.some(isChanged);
}

/** The table then lists the work on changed exercises as not judged. */
function report(thrown: unknown): false {
  notify('problem', 'bad', { text: String(thrown) });
  return false;
}

export function addOwnLesson(lesson: Lesson): void {
  inputsStore.setState(({ lessons }) => ({ lessons: [writeLesson(lesson, 0), ...lessons] }));
  update({ ownLessons: [lesson, ...classStore.getState().ownLessons] });
}

export function chooseAssignment(chosen: string): void {
  inputsStore.setState({ chosen });
  update({});
}

export function clearClassTable(): void {
  replayer?.clear();
  inputsStore.setState(inputsStore.getInitialState());
  update(classStore.getInitialState());
}

/** Opens a student's run, or the experiment that tests a student's design. */
export async function openWork(
  workspace: Workspace,
  { work, lesson, replay }: WorkCell,
): Promise<void> {
  const solution = 'solution' in work ? work.solution : null;
  if (lesson?.challenge?.level === 'design' && solution !== null && 'options' in solution)
    return openQuestion(workspace, designQuestion(lesson, lesson.challenge, solution));
  const run = replay?.run ?? null;
  if (run !== null && (await openRun(workspace, run.setup, run.inputs, run.atUs))) openDialog(null);
}

function update(change: Partial<ClassResults>): void {
  clearTimeout(timer);
  timer = undefined;
  replayer ??= new Replayer((isLast) => {
    if (isLast) update({});
    else timer ??= setTimeout(() => update({}), REDRAW_MS);
  });
  const { submissions, ownLessons, released } = { ...classStore.getState(), ...change };
  const { chosen } = inputsStore.getState();
  const names = submissions.flatMap(
    ({ read }) => (read.ok && read.value.assignment?.exercises) || [],
  );
  const carried = [...new Set(names)].flatMap((name) => findCarried(name) ?? []);
  const lessons = [...carried, ...ownLessons, ...EXERCISES, ...released];
  const table = buildClassTable(submissions, lessons, replayer.replayOf, chosen);
  classStore.setState({ ...change, table });
}
