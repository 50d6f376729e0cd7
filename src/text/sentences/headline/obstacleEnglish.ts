/** Each obstacle to a failover as a sentence (`obstacle_`) and as a short clause (`brief_`). */
export const obstacleEnglish = {
  obstacle_alone:
    'No other node is running, so none can detect the failure of {{master}} or replace it.',
  brief_alone: 'no other node is running',
  obstacle_noReplica_one:
    'Master {{names}} has no running replica, so the cluster is waiting for {{names}} to rejoin.',
  obstacle_noReplica_other:
    '{{names}} have no running replicas, so the cluster is waiting for these masters to rejoin.',
  obstacle_masterUp_one:
    '{{names}} is running, and the cluster is waiting for every node to accept it as healthy.',
  obstacle_masterUp_other:
    '{{names}} are running, and the cluster is waiting for every node to accept them as healthy.',
  brief_noReplica: 'no replica is running',
  obstacle_noMajority: '{{names}} cannot fail over: an election needs {{votes}}, and {{voters}}.',
  brief_noMajority: 'too few masters can vote',
  obstacle_apart:
    'Replica {{candidate}} cannot replace master {{master}} until it can reach a majority of the masters.',
  brief_apart: 'no replica reaches a majority',
  obstacle_blocked: 'Replica {{candidate}} cannot replace master {{master}}, because {{reason}}.',
  brief_blocked: 'no replica can start an election',
  obstacle_neverSynced:
    'Replica {{candidate}} cannot replace master {{master}}, because its sync has not finished: {{reason}}.',
  brief_neverSynced: 'the replica has not synced',
  obstacle_fewSentinels: 'The Sentinels cannot replace {{master}}: {{reason}}.',
  brief_fewSentinels: 'too few Sentinels can vote',
  obstacle_noEligibleReplica:
    'The Sentinels have no replica to promote: replica {{ineligible}} is ineligible because {{reason}}.',
  brief_noEligibleReplica: 'no replica is eligible',
  obstacle_emptyReplica:
    'The failover of {{master}} is blocked, and forcing it would promote {{candidate}}, which has not synced since it started.',
  brief_emptyReplica: 'the Sentinels are blocked, with no synced replica',
  obstacle_unfinished: 'The Sentinels cannot finish the failover: {{reason}}.',
  brief_unfinished: 'the promotion is stuck',
  obstacle_barred: 'The Sentinels cannot replace {{master}}: {{reason}}.',
  brief_barred: 'the Sentinels cannot promote a replica',
  obstacle_retrying:
    '{{sentinel}} must wait 2 × failover-timeout, and no other Sentinel has started a new failover of {{master}} yet.',
  brief_retrying: 'a Sentinel is waiting to retry',
  brief_unwatched: 'there is no Sentinel',
  brief_forgotten: 'the master has lost its files',
  votes_one: 'one vote',
  votes_other: '{{count}} votes',
  voters_zero: 'no master can vote',
  voters_one: 'only one master can vote',
  voters_other: 'only {{count}} masters can vote',
  cannotFailOver: '{{names}} cannot fail over, because {{brief}}.',
  obstacle: '{{long}}',
  obstacleShort: '{{short}}',
  blockedAndSplit:
    '{{master}} cannot fail over, because {{brief}}; {{names}} act as masters (split brain).',
} as const;
