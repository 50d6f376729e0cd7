/** The first screen loads only this part of the lesson editor. */
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { createWorkspaceStore } from '../session/scoped.ts';

/** Begins the address of a draft. The draft's ID follows, then `/` and the number of a step. */
export const DRAFT_ADDRESS = 'edit.';

interface EditedLesson {
  /** The lesson that is open in the editor, also during its preview. Setting null closes the editor. */
  readonly lesson: Lesson | null;
  /** The URL fragment that reopens the draft at the selected step. */
  readonly link: string;
}

export const editedLessonStore = createWorkspaceStore<EditedLesson>(() => ({
  lesson: null,
  link: '',
}));
