/** The common interface of the two clusters that are compared. */
import type { Argv } from '../Family.ts';

/**
 * A fault or recovery action on one node. `restart` starts the node with its files, and `renew`
 * with an empty folder.
 */
export type NodeAction = 'kill' | 'restart' | 'renew' | 'pause' | 'resume';

export interface Side {
  /** Returns one raw reply per command. The node must be running. */
  ask(node: number, commands: readonly Argv[]): Promise<readonly string[]>;
  /** Resolves when the node has started or stopped. */
  do(action: NodeAction, node: number): Promise<void>;
  /** Returns the current contents of the node's nodes.conf. */
  savedConfig(node: number): string;
}
