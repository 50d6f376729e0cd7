import type { DirectiveVerdict, Requests } from '../../protocol/messages.ts';

/** What the readers of pasted texts need to ask the engine. In the page, the worker answers. */
export interface ServerKnowledge {
  /** The effect of each directive; empty when there are too many to check. */
  checkDirectives(lines: Requests['config.read'][0]): Promise<readonly DirectiveVerdict[]>;
  /** The names of all commands, in lower case. */
  commandNames(): Promise<ReadonlySet<string>>;
}
