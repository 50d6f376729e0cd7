/** The suggested captions of lesson steps. A key with a dot explains an input of that type. */
export const english = {
  sentence: '{{text}}.',
  after: '{{duration}} earlier: {{caption}}',
  before: 'In {{duration}}: {{caption}}',
  upcoming: 'An event follows in {{duration}}.',
  empty: 'This lab has no servers yet.',
  cluster_one: 'This cluster has {{many}} node.',
  cluster_other: 'This cluster has {{many}} nodes.',
  owners_zero: 'No master owns any hash slots yet.',
  owners_one: 'One master owns hash slots.',
  owners_other: 'Its hash slots are divided among {{many}} masters.',
  servers_one: 'This deployment has one server.',
  servers_other: 'This deployment has {{many}} servers.',
  master: '{{node}} is the master.',
  sentinels_one: 'It also has one Sentinel.',
  sentinels_other: 'It also has {{many}} Sentinels.',
  command: '“{{line}}” is sent to {{node}}.',
  commands: 'Several commands are sent, and the last one is “{{line}}”.',
  terminal: '“{{line}}” is run in the terminal.',
  job: '“{{line}}” has ended.',
  reply: 'The reply is {{reply}}.',
  partition: 'A network partition separates {{from}} from {{to}}.',
  oneWay: 'A one-way partition drops the traffic from {{from}} to {{to}}.',
  requestedCut: 'A partition is requested between {{from}} and {{to}}.',
  sameMachine: 'It does not affect nodes that share a machine.',
  plane_bus: 'It affects only the cluster bus.',
  plane_data: 'It affects only replication and commands.',
  nodes: '{{count}} nodes',
  'node.kill': 'A killed process ends at once, and its connections close.',
  'node.pause': 'A paused process answers nothing, but its connections stay open.',
  'host.powerCut': 'A host without power sends nothing, so its peers are not notified.',
  suspicion:
    '{{other}} gets no reply from {{node}} in time, and marks it PFAIL. PFAIL is one node’s own suspicion.',
  suspicion_sentinel:
    '{{other}} marks {{node}} as SDOWN (subjectively down). SDOWN is one Sentinel’s own opinion.',
  fail: '{{other}} marks {{node}} as FAIL, because a majority of the masters cannot reach it.',
  fail_newId:
    '{{other}} marks {{node}} as FAIL, because a node with another ID now has its address.',
  fail_sentinel:
    '{{other}} marks {{node}} as ODOWN (objectively down), because a quorum of Sentinels reports it as down.',
  election: '{{other}} asks the masters for their votes to replace {{node}}. It needs a majority.',
  election_unnamed:
    'A replica asks the masters for their votes to replace {{node}}. It needs a majority.',
  election_sentinel: '{{other}} is elected as the Sentinel that leads the failover of {{node}}.',
  promotion: '{{other}} is promoted to master in place of {{node}}.',
  promotion_alone: '{{node}} becomes a master.',
  recovery: 'The clients’ commands succeed again for the keys that {{node}} served.',
  outage: 'The outage lasted {{duration}}.',
  recovery_client: 'The commands of {{clients}} succeed again for the keys that {{node}} served.',
  recovery_partial:
    'The commands of {{clients}} succeed again for the keys that {{node}} served, but those of {{others}} do not.',
  outage_client: 'The outage of {{clients}} lasted {{duration}}.',
  divided: 'The traffic is divided between {{count}} clients.',
  sync_full:
    '{{node}} starts a full sync with {{other}}. A full sync replaces all of a replica’s data.',
  sync_partial:
    '{{node}} gets a partial resync from {{other}}. It receives only the writes that it missed.',
  migration: '{{node}} begins to hand over hash slots to {{other}}.',
  loss_one: 'One acknowledged write is lost for the keys that {{node}} served.',
  loss_other: '{{many}} acknowledged writes are lost for the keys that {{node}} served.',
  lossAnywhere_one: 'One acknowledged write is lost.',
  lossAnywhere_other: '{{many}} acknowledged writes are lost.',
  lostCommand: 'The write “{{line}}” has not survived.',
  gone: 'This step was written for an event that no longer happens in this run, so its text is not shown.',
  otherBranch: 'The story is now repeated with a change.',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly momentCaption: typeof english;
  }
}
