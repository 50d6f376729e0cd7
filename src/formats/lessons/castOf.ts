import type { ProcessSetup } from '../../protocol/RunSetup.ts';
import type { Lesson } from './Lesson.ts';
import { setupOf } from './setupOf.ts';

/** A node in a picture of a lesson, with the fault that the lesson's script or first action gives it. */
export interface Actor extends ProcessSetup {
  readonly isMaster: boolean;
  readonly fate: 'dies' | 'cut' | 'lives';
}

/**
 * Lists the nodes for a lesson's thumbnail or preview image: each master with its replicas, then the
 * Sentinels. These pictures show no outcome, because the lesson asks the learner to predict it.
 */
export function castOf(lesson: Lesson): readonly Actor[] {
  const faults = [
    ...(lesson.script ?? []),
    ...(lesson.steps[0]?.actions?.[0]?.commands ?? []),
  ].join('\n');
  const place = (shard: number): number => (shard < 0 ? Infinity : shard);
  return setupOf(lesson)
    .processes.toSorted((a, b) => (a.shard === b.shard ? 0 : place(a.shard) - place(b.shard)))
    .map((node) => ({
      ...node,
      isMaster: node.shard >= 0 && !node.name.includes('/'),
      fate: fateIn(faults, node.name),
    }));
}

function fateIn(faults: string, name: string): Actor['fate'] {
  if (new RegExp(`(kill|power off) (.*, )?${name}(,|$)`, 'm').test(faults)) return 'dies';
  return faults.includes(`cut ${name} from`) ? 'cut' : 'lives';
}
