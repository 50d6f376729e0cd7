/** The things that a page is shown: a world, the history around it, and what consoles printed. */
import type { Branch } from './Branch.ts';
import type { ClientLog } from './ClientLog.ts';
import type { EngineWorld, NumberedReply } from '../engine/Engine.ts';
import type { TraceLog } from './TraceLog.ts';

export interface PublishedRun {
  readonly cursor: { readonly world: EngineWorld };
  readonly branch: {
    readonly id: number;
    readonly trace: TraceLog;
    /** Absent = nobody counts: the page samples for itself. */
    readonly clients?: ClientLog;
  };
  readonly branches: readonly Pick<Branch, 'id' | 'parent' | 'forkedAtUs' | 'inputs' | 'head'>[];
  /** Console answers that were not shown before. */
  takeReplies(): readonly NumberedReply[];
}
