/** Parses and validates a user-written lesson. Each error names its position in the lesson. */
import type { WorldInput } from '../../protocol/WorldInput.ts';
import { parseRelaxedJson } from '../relaxedJson.ts';
import { withEngine11Rules } from './engine11Rules.ts';
import type { Lesson } from './Lesson.ts';
import { LessonError, list, part, record, type RawObject } from './lessonFields.ts';
import { claim, parsed, readLocalizedText } from './lessonValues.ts';
import { LESSON_VERSION, migrateLesson } from './migrateLesson.ts';
import { readChallenge } from './readChallenge.ts';
import { readBranches } from './readRecording.ts';
import { readStep } from './readStep.ts';
import { namesOf, readLines, readWorld, worldsIn, type Names } from './readWorld.ts';

/** @returns the lesson, or a message for the first error */
export function readLesson(text: string): Lesson | string {
  try {
    const given = part(
      migrateLesson(
        text,
        parsed('it is not valid JSON', () => parseRelaxedJson(text)),
      ),
      'the lesson',
      'lesson',
    );
    return readWhole(given);
  } catch (thrown) {
    if (thrown instanceof LessonError) return thrown.message;
    throw thrown;
  }
}

function readWhole(given: RawObject): Lesson {
  const version = readVersion(given);
  const { name, knows } = given;
  if (typeof name !== 'string' || !/^[a-z][a-z-]*$/.test(name))
    throw new LessonError(
      'name must consist of lowercase letters and hyphens, such as "my-lesson"',
    );
  const common = {
    ...given,
    name,
    title: readLocalizedText(given['title'], 'title'),
    ...(knows !== undefined && { knows: readLocalizedText(knows, 'knows') }),
  };
  if (given['engine11Rules'] !== undefined && given['engine11Rules'] !== true)
    throw new LessonError('engine11Rules must be true, or be left out');
  const lesson = (given['branches'] === undefined ? readScripted : readRecorded)(common, version);
  return version < 4 ? withEngine11Rules(lesson) : lesson;
}

/** A lesson file whose name and texts are validated. */
type Titled = RawObject & Pick<Lesson, 'name' | 'title' | 'knows'>;

function readVersion({ version = 1 }: RawObject): number {
  if (typeof version !== 'number')
    throw new LessonError(`version must be a number without quotes, such as ${LESSON_VERSION}`);
  if (!Number.isInteger(version) || version < 1 || version > LESSON_VERSION)
    throw new LessonError(
      `version must be 1, 2, 3 or ${LESSON_VERSION}; a higher version needs a newer release of Slotscope`,
    );
  return version;
}

function readOpening({ opensAtS }: RawObject): number {
  if (typeof opensAtS === 'number' && opensAtS >= 0 && opensAtS <= 3_600) return opensAtS;
  throw new LessonError('opensAtS must be a number of seconds from 0 to 3600');
}

function listSteps(given: RawObject): readonly unknown[] {
  const steps = list(given['steps'], 'steps');
  if (steps.length === 0) throw new LessonError('steps must contain at least one step');
  return steps;
}

function readRecorded(given: Titled, version: number): Lesson {
  const branches = readBranches(given);
  const scope = { world: {}, added: [], version, branchCount: branches.length };
  const { goal } = given;
  return {
    ...given,
    world: {},
    branches,
    opensAtS: readOpening({ opensAtS: 0, ...given }),
    steps: listSteps(given).map((step, at) => readStep(step, `step ${at + 1}`, scope, null)),
    ...(goal !== undefined && { goal: claim(goal, 'goal', null) }),
  };
}

function readScripted(given: Titled, version: number): Lesson {
  const world = readWorld(given['world'] ?? {}, 'world');
  const opensAtS = readOpening(given);
  const steps = listSteps(given);
  const added: WorldInput[] = [];
  const script = readLines(given['script'] ?? [], 'script', { world, added }, 'timed');
  const known = [...new Set(worldsIn(steps, world).flatMap(namesOf))];
  const allNames = (): Names => [
    ...known,
    ...added.flatMap((one) => (one.type === 'process.add' ? [one.process.name] : [])),
  ];
  // The content IDs of formats 1 and 2 include the defaults of absent fields. Later formats get no
  // default, so that every lesson keeps its ID when it is written and read again.
  const hasDefaults = version < 3;
  // A step can switch to another deployment, against which later node names are resolved.
  let here = world;
  const lesson = {
    ...given,
    world,
    opensAtS,
    ...((hasDefaults || given['script'] !== undefined) && { script }),
    steps: steps.map((step, at) => {
      const place = `step ${at + 1}`;
      const own = record(step, place)['world'];
      if (own !== undefined) here = { ...world, ...readWorld(own, `${place}, world`) };
      return readStep(step, place, { world: here, added, version, branchCount: 0 }, allNames());
    }),
  };
  if (given['challenge'] !== undefined)
    return readChallenge(given, lesson, allNames(), hasDefaults);
  const idle = given['idle'] ?? (hasDefaults ? { all: [given['goal']] } : undefined);
  return {
    ...lesson,
    goal: claim(given['goal'], 'goal', allNames()),
    ...(idle !== undefined && { idle: claim(idle, 'idle', allNames()) }),
  };
}
