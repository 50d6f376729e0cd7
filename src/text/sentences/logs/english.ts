/** Strings for the causes that logs and error replies state. Their keys are in `twin/texts/logs`. */
import { english as failover } from './failoverEnglish.ts';
import { english as ownReplica } from './ownReplicaEnglish.ts';
import { english as persistence } from './persistenceEnglish.ts';
import { english as replication } from './replicationEnglish.ts';
import { english as replies } from './repliesEnglish.ts';

export const english = {
  ...failover,
  ...ownReplica,
  ...persistence,
  ...replication,
  ...replies,
  noteUnreadLines:
    'These lines of {{name}} were not read, because they are not settings, replies or log lines that Slotscope recognizes: {{lines}}.',
  logNoCause: 'These log lines match none of the problems that Slotscope recognizes.',
} as const;
