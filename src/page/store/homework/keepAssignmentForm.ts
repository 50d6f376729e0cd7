/** Keeps the content of the assignment form across a reload. It is loaded with the form. */
import { persist } from 'zustand/middleware';
import { createStore } from 'zustand/vanilla';
import { readLesson } from '../../../model/formats/lessons/readLesson.ts';
import { writeLesson } from '../../../model/formats/lessons/writeLesson.ts';
import { tabStorage } from '../tabStorage.ts';
import { assignmentFormStore } from './openHomework.ts';

interface StoredForm {
  readonly title: string;
  readonly chosen: readonly string[];
  /** The files of the lecturer's own lessons. */
  readonly own: readonly string[];
}

const storedForm = createStore<StoredForm>()(
  persist((): StoredForm => ({ title: '', chosen: [], own: [] }), {
    name: 'slotscope.assignmentForm',
    storage: tabStorage<StoredForm>('assignmentForm', isEmpty),
  }),
);

function isEmpty(form: Readonly<Record<keyof StoredForm, ArrayLike<unknown>>>): boolean {
  return form.title.length + form.chosen.length + form.own.length === 0;
}

function save(): void {
  const { title, chosen, own } = assignmentFormStore.getState();
  storedForm.setState({ title, chosen, own: own.map((lesson) => writeLesson(lesson, 0)) });
}

function restore(): void {
  const { title, chosen, own } = storedForm.getState();
  const lessons = own.map((text) => readLesson(text)).filter((one) => typeof one !== 'string');
  assignmentFormStore.setState({ title, chosen, own: lessons });
}

// A button may have filled in the form before this module was loaded.
if (isEmpty(assignmentFormStore.getState())) restore();
else save();
assignmentFormStore.subscribe(save);
