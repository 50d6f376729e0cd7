import { configText } from '../server/config.ts';
import type { ServerState } from '../server/ServerState.ts';
import { aclTable } from './commandTable.ts';
import type { RuleBook } from './selectorRules.ts';

/** The context for parsing ACL rules under this server's current configuration. */
export function ruleBookOf(server: ServerState): RuleBook {
  return {
    table: aclTable(server.kind),
    areChannelsOpen: configText(server, 'acl-pubsub-default') === 'allchannels',
  };
}
