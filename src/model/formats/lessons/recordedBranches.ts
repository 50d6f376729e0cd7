/**
 * The recorded runs of a lesson. A lesson keeps them packed, as its author's release wrote them, so
 * that a migration in a later release does not change the lesson's content ID.
 */
import type { RequestError } from '../../protocol/messages.ts';
import type { RunPosition } from '../../protocol/RunPosition.ts';
import { ENGINE_11, ENGINE_VERSION } from '../../protocol/RunSetup.ts';
import { ok, type Result } from '../../base/Result.ts';
import { packRun, readPackedRun } from '../runs/packedRun.ts';
import { withGeneratedLists } from '../runs/packedSetup.ts';
import type { Lesson, PackedBranch } from './Lesson.ts';

/** The worker checks the directives when it opens the run, because only the engine knows them. */
const READER = { engineVersion: ENGINE_VERSION, refuseConfig: () => null };

const unpacked = new WeakMap<PackedBranch, RunPosition>();

/** @param position its `atUs` is the time up to which the branch was simulated */
export function packBranch({ setup, inputs, atUs }: RunPosition): PackedBranch {
  const run = {
    engineVersion: ENGINE_VERSION,
    setup: withGeneratedLists(setup),
    inputs,
    atUs,
    hash: '',
    outcome: null,
  };
  const { v, s, i, t, g } = packRun(run);
  return { v, s, i, t, ...(g && { g }) };
}

export function readBranch(packed: object): Result<RunPosition, RequestError> {
  const read = readPackedRun({ ...packed, h: '' }, 2, READER);
  if (!read.ok) return read;
  const { setup, inputs, atUs, engineVersion } = read.value.run;
  const isOlder = engineVersion <= ENGINE_11;
  return ok({ setup: isOlder ? { ...setup, engine11Rules: true } : setup, inputs, atUs });
}

/** @returns null if the lesson has no such branch, as in a lesson that is written with `world` */
export function branchOf({ branches }: Pick<Lesson, 'branches'>, index = 0): RunPosition | null {
  const packed = branches?.[index];
  if (packed === undefined) return null;
  const known = unpacked.get(packed);
  if (known !== undefined) return known;
  const read = readBranch(packed);
  if (!read.ok) throw new Error(read.error.text);
  unpacked.set(packed, read.value);
  return read.value;
}

export function branchesOf(lesson: Pick<Lesson, 'branches'>): readonly RunPosition[] {
  return (lesson.branches ?? []).flatMap((_, index) => branchOf(lesson, index) ?? []);
}

/** Returns everything that a lesson contains, with its runs unpacked, for the search for secrets. */
export function lessonContents(lesson: Lesson): unknown {
  return [{ ...lesson, branches: [] }, branchesOf(lesson)];
}
