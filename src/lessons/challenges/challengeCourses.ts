/** The built-in challenges, in three levels. Each level is ordered from easy to hard. */
import type { Course } from '../../formats/lessons/Lesson.ts';
import { DEFEAT_MIN_REPLICAS } from './break/defeatMinReplicas.ts';
import { LOSE_A_WRITE } from './break/loseAWrite.ts';
import { STOP_THE_CLUSTER } from './break/stopTheCluster.ts';
import { WIPE_THE_REPLICAS } from './break/wipeTheReplicas.ts';
import { SURVIVE_A_SITE } from './design/surviveASite.ts';
import { SURVIVE_RESTARTS } from './design/surviveRestarts.ts';
import { SURVIVE_THE_SALE } from './design/surviveTheSale.ts';
import { TUNE_THE_SENTINELS } from './design/tuneTheSentinels.ts';
import { UPGRADE_SAFELY } from './design/upgradeSafely.ts';
import { MASTER_STAYS_DOWN } from './fix/masterStaysDown.ts';
import { ONE_SHARD_FAILS } from './fix/oneShardFails.ts';
import { REPLICA_STAYS_EMPTY } from './fix/replicaStaysEmpty.ts';
import { WRITES_REJECTED } from './fix/writesRejected.ts';

export const CHALLENGE_COURSES: readonly Course[] = [
  {
    name: 'break',
    title: { en: 'Break it', zh: '制造故障' },
    lessons: [STOP_THE_CLUSTER, LOSE_A_WRITE, WIPE_THE_REPLICAS, DEFEAT_MIN_REPLICAS],
  },
  {
    name: 'fix',
    title: { en: 'Fix it', zh: '排除故障' },
    lessons: [WRITES_REJECTED, ONE_SHARD_FAILS, REPLICA_STAYS_EMPTY, MASTER_STAYS_DOWN],
  },
  {
    name: 'design',
    title: { en: 'Design it', zh: '设计部署' },
    lessons: [
      TUNE_THE_SENTINELS,
      SURVIVE_A_SITE,
      SURVIVE_THE_SALE,
      SURVIVE_RESTARTS,
      UPGRADE_SAFELY,
    ],
  },
];
