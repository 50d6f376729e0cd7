/** A run that the sheet offers, as the app describes it. */
import type { RunPicture } from '../../protocol/Miniature.ts';
import type { Said } from '../../formats/lessons/Lesson.ts';
import type { ProcessSetup } from '../../protocol/RunSetup.ts';

/** `course`: whoever built this page has added it. */
export const RUN_KINDS = ['course', 'toBreak', 'cluster', 'replication', 'sentinel'] as const;
export type RunKind = (typeof RUN_KINDS)[number];

export interface OfferedRun {
  readonly name: string;
  /** In the page's language. */
  readonly title: string;
  readonly kind: RunKind;
  /** `topbar.group_<group>` */
  readonly group: string;
  readonly about: Said | undefined;
  /** Null = nothing happens in it by itself: its nodes are its picture. */
  readonly picture: Pick<RunPicture, 'miniature' | 'errors'> | null;
  readonly nodes: readonly ProcessSetup[];
  /** For the search: what each position of its switch is called, sets and does. */
  readonly runs: readonly unknown[];
  readonly open: () => Promise<unknown>;
}
