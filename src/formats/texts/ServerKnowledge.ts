import type { DirectiveVerdict, Requests } from '../../protocol/messages.ts';

/**
 * Queries to the engine that the parsers of pasted text need. In the browser, the simulation's Web
 * Worker answers them.
 */
export interface ServerKnowledge {
  /**
   * Returns how the simulator treats each directive, or an empty list if there are too many to
   * check.
   */
  checkDirectives(lines: Requests['config.read'][0]): Promise<readonly DirectiveVerdict[]>;
  /** The names of all commands, in lower case. */
  commandNames(): Promise<ReadonlySet<string>>;
}
