import { deflateRawSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { fnv1a } from '../../../../src/model/base/fnv.ts';
import { containsSecret } from '../../../../src/model/formats/containsSecret.ts';
import { readAssignmentLink } from '../../../../src/model/formats/homework/Assignment.ts';
import {
  carriedCopyOf,
  readCarryingLink,
  writeCarryingLink,
} from '../../../../src/model/formats/homework/carriedLessons.ts';
import { contentIdOf } from '../../../../src/model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../../src/model/formats/lessons/Lesson.ts';
import {
  decodeLessonLink,
  encodeLessonLink,
} from '../../../../src/model/formats/lessons/lessonLink.ts';
import { readLesson } from '../../../../src/model/formats/lessons/readLesson.ts';
import {
  branchOf,
  lessonContents,
  packBranch,
} from '../../../../src/model/formats/lessons/recordedBranches.ts';
import { writeLesson } from '../../../../src/model/formats/lessons/writeLesson.ts';
import { streamCodec } from '../../../../src/model/formats/runs/streamCodec.ts';
import { RUN, recordedLesson, text } from '../../../support/recordedLesson.ts';

const LESSON = recordedLesson();
const [FIRST, ...LATER] = LESSON.steps;

async function linkOf(lesson: Lesson): Promise<string> {
  const link = await encodeLessonLink(lesson, streamCodec);
  if (!link.ok) throw new Error(link.error.text);
  return link.value;
}

function withStep(change: object): Lesson {
  return { ...LESSON, steps: [{ ...FIRST!, ...change }, ...LATER] };
}

describe('the link of a lesson', () => {
  it.each([
    '</script><img src=x onerror="alert(1)">',
    '{user}:1 and {user}:2 share a slot; {{t}} $t(app.close) // /* ,]',
    '主节点 🙂 \u2028 “quoted”\n\\',
  ])('keeps the run and the caption %j', async (caption) => {
    const lesson = withStep({ text: text(caption) });
    const read = await decodeLessonLink(`${await linkOf(lesson)}/2?lang=zh).`, streamCodec);
    if (!read.ok) throw new Error(read.error.text);
    expect(read.value).toEqual({ ...lesson, version: 4 });
    expect(branchOf(read.value)).toEqual(RUN);
    expect(contentIdOf(read.value)).toBe(contentIdOf(LESSON));
  });

  it('names the cause if it is cut off, too long, from a later release or not a lesson', async () => {
    const link = await linkOf(LESSON);
    const of = (json: string): string =>
      `l1.${fnv1a(json).toString(36)}.${deflateRawSync(json).toString('base64url')}`;
    const errors = [link.slice(0, -20), link + 'A'.repeat(64_000), `l2${link.slice(2)}`, of('{}')];
    const bomb = of(' '.repeat(17 * 2 ** 20));
    const read = await Promise.all(
      [...errors, bomb].map((one) => decodeLessonLink(one, streamCodec)),
    );
    expect(read.map((one) => !one.ok && one.error.code)).toEqual([
      'linkDamaged',
      'linkTooLong',
      'laterVersion',
      'linkLessonInvalid',
      'linkTooLarge',
    ]);
  });

  it('has a secret if its setup, a command or a caption has one', () => {
    const setup = { ...RUN.setup, config: { requirepass: 'hunter22' } };
    const withPassword = { ...LESSON, branches: [packBranch({ ...RUN, setup })] };
    const lessons = [LESSON, withPassword, withStep({ text: text('AUTH hunter22') })];
    expect(lessons.map((one) => containsSecret(lessonContents(one)))).toEqual([false, true, true]);
  });
});

describe('lesson format 3', () => {
  it('has a content ID that depends on the run and the moments, and not on the presentation', () => {
    const id = contentIdOf(LESSON);
    expect(contentIdOf(withStep({ highlights: ['A', ['B', 'C']], shows: ['mesh'] }))).toBe(id);
    expect(contentIdOf({ ...LESSON, branches: [packBranch({ ...RUN, atUs: 99e6 })] })).toBe(id);
    expect(contentIdOf(withStep({ moment: { ...FIRST!.moment, offsetUs: -1 } }))).not.toBe(id);
    expect(contentIdOf({ ...LESSON, branches: [packBranch({ ...RUN, inputs: [] })] })).not.toBe(id);
  });

  it.each([
    [{ branch: 1 }, 'step 1: branch must be a whole number from 0 to 0'],
    [{ moment: { kind: 'promotoin', subject: 'A', nth: 1 } }, /step 1, moment: .*promotion/],
    [{ moment: { kind: 'fail', subject: 'A', nth: 0 } }, /nth must be a whole number/],
    [{ waits: { event: 'node.fail' } }, /either moment or waits/],
    [{ again: [] }, /again cannot be used in a lesson that has branches/],
    [{ highlights: [['A']] }, /highlights: each entry must be a node/],
  ])('refuses a step with %j', (change, message) => {
    expect(readLesson(writeLesson(withStep(change)))).toMatch(message);
  });

  it('packs a setup as counts, also after it has been validated', () => {
    expect(packBranch(branchOf(LESSON)!)).toEqual(packBranch(RUN));
    expect(packBranch(RUN).s).not.toHaveProperty('processes');
  });

  it('refuses a branch from a later engine', () => {
    const branches = [{ ...packBranch(RUN), v: 999 }];
    expect(readLesson(writeLesson({ ...LESSON, branches }))).toMatch(/^branch 0: .*newer version/);
  });
});

describe('an assignment that carries lessons', () => {
  const lessons = [LESSON, withStep({ text: text('Another caption') })].map(carriedCopyOf);
  const assignment = {
    title: 'Week 3',
    exercises: [...lessons.map(({ name }) => name), 'takeover'],
  };

  it('opens with each lesson under a name of its own', async () => {
    const link = await writeCarryingLink({ assignment, lessons });
    if (!link.ok) throw new Error(link.error.text);
    expect(new Set(assignment.exercises).size).toBe(3);
    expect(await readCarryingLink(`${link.value}.`)).toEqual({
      ok: true,
      value: { assignment, lessons },
    });
    expect(readAssignmentLink(link.value)).toEqual({ ok: true, value: assignment });
    expect(await readCarryingLink(link.value.slice(0, -9))).toMatchObject({ ok: false });
  });

  it('refuses a lesson that takes the name of another one', async () => {
    const link = await writeCarryingLink({
      assignment,
      lessons: [{ ...withStep({ text: text('Forged') }), name: assignment.exercises[0]! }],
    });
    const read = await readCarryingLink(link.ok ? link.value : '');
    expect(!read.ok && read.error.text).toMatch(/does not list/);
  });
});
