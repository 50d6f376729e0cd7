import type { DirectiveVerdict, Requests } from '../../protocol/messages.ts';

/**
 * The engine queries that the readers of pasted text need. In the page, the worker implements them.
 */
export interface ServerKnowledge {
  /** Returns the effect of each directive, or an empty list if there are too many to check. */
  checkDirectives(lines: Requests['config.read'][0]): Promise<readonly DirectiveVerdict[]>;
  /** The names of all commands, in lower case. */
  commandNames(): Promise<ReadonlySet<string>>;
}
