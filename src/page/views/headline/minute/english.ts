export const english = {
  part: 'Part {{part}} of {{parts}}',
  waiting: 'Waiting…',
  repliedOk: 'replied OK',
  replied: 'replied',
  unprepared:
    'The deployment is not ready for this part, which needs running nodes, a healthy network and its own replication delay. Try again to start the part afresh.',
  syncing:
    'The lesson is preparing the deployment. It continues when every replica has synced and could be promoted.',
  isolate:
    'Can a write be lost without a crash? Cut {{master}} off from the other nodes, while clients can still reach it.',
  send_crash:
    'Send a write, and watch where it goes. You can type your own key and value in the command box. The replication delay is now {{delay}}.',
  send_wait:
    'WAIT tells you how many replicas have your write. For this part, {{lacking}} is the slowest replica of {{master}}. Send a write first.',
  send_partition:
    'A partition separates {{master}} from its replicas. Will it still accept your write?',
  sent: 'Your command has been sent. It has no reply yet.',
  rejected: 'Your command failed. {{reply}}',
  notWrite:
    'That command has not changed any data. Send a write, such as SET with a key and a value.',
  unreplicated:
    '{{node}} {{replied}}, but your write is not on a replica yet. Redis replies without waiting for its replicas, and the delay is {{delay}}. Would your write survive a crash now?',
  arrived:
    'Your write has reached {{holders}}. It now survives a crash of {{node}}, if a replica that has it is promoted.',
  noReplica:
    'The shard of your write has no running replica. A failover needs a replica to promote.',
  cutOff:
    '{{node}} {{replied}}, but it cannot reach its replicas. To them, the partition looks like a failed master.',
  askWait:
    '{{node}} {{replied}}, but no replica has your write yet. WAIT 1 100 waits up to 100 ms for one replica to acknowledge it.',
  blocked:
    'WAIT is blocking your connection. It returns when enough replicas have acknowledged your write, or at its timeout.',
  timedOut:
    'WAIT returned 0, so no replica had acknowledged your write. A timeout does not undo a write: {{node}} still has it. Now wait for longer.',
  confirmed:
    'WAIT returned {{reply}}, and your write is on {{holders}}. WAIT guarantees only that this many replicas received it. It has not reached {{lacking}}.',
  confirmedByAll:
    'WAIT returned {{reply}}, and every running replica now has your write. Until then, a replica without it could have been promoted.',
  unconfirmed:
    'WAIT returned {{reply}}, but fewer running replicas have your write. WAIT covers only the writes of its own connection, and a replica can fail afterwards.',
  failover:
    'The master is down. {{where}} The other nodes must detect the failure before a replica is promoted.',
  noFailover:
    'The master is down. {{where}} Plain replication has no automatic failover, so an operator must promote a replica.',
  onReplicas: 'Your write is on {{holders}}.',
  onNoReplica: 'No running replica has your write.',
  replaced:
    '{{master}} has replaced {{node}}, but {{node}} does not know that yet. Your write is not on {{master}}. {{oldMaster}}',
  stillAccepts: '{{node}} still accepts writes (split brain).',
  nowRejects: '{{node}} accepted writes until it noticed the partition.',
  twoMasters:
    '{{node}} and {{master}} are both masters. Redis cannot merge their data, and your write is not on {{master}}.',
  rejoining:
    '{{node}} still has your write, but {{master}} is the master. When {{node}} rejoins as a replica, a full sync replaces its data.',
  atRisk:
    'Your write is not on {{master}}, the master of its shard. It still exists on another node or in a file.',
  survived: 'Your write survived. {{master}} has replaced {{node}}, and has the write.',
  read: '{{master}} is the master now, and it does not have your write. Read the key to confirm that.',
  returned: '{{command}} returned {{reply}}.',
  lost: 'Your write is lost, although {{node}} {{replied}}. {{returned}} {{master}} is the master, and no node has the write any more.',
  lostAfterWait:
    'Your write is lost, even after WAIT. {{returned}} WAIT makes a loss less likely, but a replica that did not acknowledge can still be promoted.',
  lostInPartition:
    '{{node}} has rejoined as a replica, and your write is lost. {{returned}} A master keeps accepting writes for a while after it is isolated.',
  rewound: 'You have rewound to before the lesson. Return to it, or try again from here.',
  otherWrite:
    'The picture is following another client’s write. The lesson continues when you return to it.',
  stuck:
    'This step is taking longer than the lesson expects. Try again, or leave the lesson to see what the deployment is waiting for.',
  move_send: 'Send {{command}}',
  move_draft: 'Send your command',
  move_kill: 'Kill {{node}} now',
  move_isolate: 'Isolate {{node}}',
  move_promote: 'Promote {{node}}',
  move_demote: 'Make {{node}} a replica',
  move_wait: 'Does WAIT help?',
  move_partition: 'Try a partition',
  move_retry: 'Try again',
  move_reopen: 'Start in a new run',
  move_heal: 'Heal the network',
  move_arrive: 'Let it arrive',
  move_continue: 'Continue',
  move_return: 'Return to the lesson',
  move_share: 'Share this',
  move_finish: 'Finish the lesson',
  does_demote: 'discards the writes that only it has',
  does_branch: 'starts from a healthy state',
  replay: 'Replay of one lost write, step {{part}} of {{parts}}',
  aWrite: 'a write',
  stop_before: 'The write has not been acknowledged yet.',
  stop_acked: '{{node}} acknowledged {{command}}.',
  stop_waiting: '{{time}} have passed since {{node}} acknowledged the write.',
  stop_replaced: '{{winner}} has been promoted to replace {{node}}.',
  stop_died: '{{node}} stopped {{time}} after it acknowledged the write.',
  stop_demoted: '{{node}} has become a replica.',
  stop_promoted: '{{node}} has become a master.',
  stop_lost: 'The write is lost, although {{node}} acknowledged it.',
  heldBy: 'The write is in memory only on {{holders}}.',
  heldByNone: 'No node has the write in memory.',
  lackedBy: 'It has not reached {{lacking}}.',
  partitioned: 'A partition separates {{node}} from other nodes.',
  next: 'Next step',
  back: 'Back to the run',
  chart: 'Show the chart',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly minute: typeof english;
  }
}
