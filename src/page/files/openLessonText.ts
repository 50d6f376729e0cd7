import type { Lesson } from '../../model/formats/lessons/Lesson.ts';
import { indexOfStep } from '../../content/lessons/stepNumbers.ts';
import { decodeLessonLink } from '../../model/formats/lessons/lessonLink.ts';
import { streamCodec } from '../../model/formats/runs/streamCodec.ts';
import { readLesson } from '../../model/formats/lessons/readLesson.ts';
import { approximatedServer, setupsOf } from '../../model/formats/lessons/setupOf.ts';
import { notify } from '../store/notices.ts';
import { settingsStore } from '../store/settings.ts';
import { carriedTwinOf } from '../store/homework/carriedLessons.ts';
import { readLinkAddress } from '../store/lesson/lessonAddress.ts';
import { returnToStep } from '../store/lesson/openAddress.ts';
import { playLesson } from '../store/lesson/playLesson.ts';
import { SERVER_LABELS } from '../../model/protocol/servers/serverNames.ts';
import type { Workspace } from '../store/session/session.ts';

/** @returns false if the lesson is invalid, in which case the reason is shown */
export async function openLessonText(workspace: Workspace, text: string): Promise<boolean> {
  const lesson = readLesson(text);
  return typeof lesson === 'string'
    ? refuse(lesson)
    : open(workspace, lesson, (...place) => playLesson(workspace, ...place));
}

/**
 * Opens a user's lesson from an entry of the browser's history.
 *
 * @param text the lesson's file, or empty if the entry has only a link
 */
export async function openLessonEntry(
  workspace: Workspace,
  text: string,
  link: string,
): Promise<boolean> {
  const { step = 0, language = null } = readLinkAddress(link) ?? {};
  if (language !== null) settingsStore.setState({ language });
  if (text !== '') {
    const lesson = readLesson(text);
    if (typeof lesson === 'string') return refuse(lesson);
    return open(workspace, lesson, (known) => returnToStep(workspace, known, step));
  }
  const read = await decodeLessonLink(link, streamCodec);
  workspace.session.setState({ linkError: read.ok ? null : read.error });
  return (
    read.ok &&
    open(workspace, read.value, (known) => playLesson(workspace, known, indexOfStep(known, step)))
  );
}

function refuse(why: string): false {
  notify('lessonBad', 'bad', { why });
  return false;
}

async function open(
  workspace: Workspace,
  given: Lesson,
  play: (lesson: Lesson) => Promise<boolean>,
): Promise<boolean> {
  const lesson = carriedTwinOf(given) ?? given;
  const why = await findSetupError(workspace, lesson);
  if (why !== null) return refuse(why);
  if (!(await play(lesson))) return false;
  const found = approximatedServer(lesson);
  if (found?.insteadOf)
    notify('serverNearest', 'info', { given: found.insteadOf, server: SERVER_LABELS[found.name] });
  return true;
}

/**
 * Validates the lesson's settings in the simulation worker, because only the engine knows the
 * supported directives and values.
 *
 * @returns the first error, or null
 */
async function findSetupError(workspace: Workspace, lesson: Lesson): Promise<string | null> {
  for (const [place, setup] of setupsOf(lesson)) {
    const tried = await workspace.ask('run.try', { setup, inputs: [], untilUs: 0 });
    if (!tried.ok) return `${place}: ${tried.error.text}`;
  }
  return null;
}
