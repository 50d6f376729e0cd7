/** Counts the runs' verdicts on a lesson's claims, as long as the page is open. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Lesson } from '../../formats/lessons/Lesson.ts';
import { betBefore, truthOf, type LessonState } from '../../lessons/LessonState.ts';
import { lessonStore } from '../../store/lesson/lesson.ts';

type Verdict = 'true' | 'false';
/** By the place of the step that makes the claim. */
type Verdicts = Readonly<Record<number, Verdict>>;

/** Fewer can be kept in mind. */
const CLAIMS_MIN = 4;

/** Steps whose sentence is itself what is bet on, each in a run of its own. */
export function claimsOf({ steps }: Lesson): readonly number[] {
  const places = steps.flatMap(({ bet, again }, place) => (bet && again ? [place] : []));
  return places.length < CLAIMS_MIN ? [] : places;
}

/** With what this step decides; the first option of a claim's bet is that it is true. */
export function withVerdict(known: Verdicts, state: LessonState): Verdicts {
  const { lesson, at, facts, phase, first } = state;
  if (phase !== 'told' || first !== null || lesson.steps[at]?.reveals !== true) return known;
  const place = betBefore(lesson, at);
  const truth = truthOf(state, facts);
  if (truth === undefined || !claimsOf(lesson).includes(place)) return known;
  const isTrue = truth === lesson.steps[place]?.bet?.options[0];
  return { ...known, [place]: isTrue ? 'true' : 'false' };
}

const verdictStore = createStore<{ readonly name: string; readonly verdicts: Verdicts }>()(() => ({
  name: '',
  verdicts: {},
}));

function note(state: LessonState | null): void {
  if (state === null) return;
  const { name, verdicts } = verdictStore.getState();
  const known = name === state.lesson.name ? verdicts : {};
  const now = withVerdict(known, state);
  if (now !== verdicts) verdictStore.setState({ name: state.lesson.name, verdicts: now });
}

// The page may have told the first step before this part of it has come.
note(lessonStore.getState().state);
lessonStore.subscribe(({ state }) => note(state));

export function useVerdicts(): Verdicts {
  return useStore(verdictStore, ({ verdicts }) => verdicts);
}
