import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';
import { chinese as failover } from './failoverChinese.ts';
import { chinese as ownReplica } from './ownReplicaChinese.ts';
import { chinese as persistence } from './persistenceChinese.ts';
import { chinese as replication } from './replicationChinese.ts';
import { chinese as replies } from './repliesChinese.ts';

export const chinese: Translated<typeof english> = {
  ...failover,
  ...ownReplica,
  ...persistence,
  ...replication,
  ...replies,
  noteUnreadLines:
    '{{name}} 的以下各行不是 Slotscope 能识别的配置、回复或日志，因此未被读取：{{lines}}。',
  logNoCause: '这些日志与 Slotscope 能识别的问题均不匹配。',
};
