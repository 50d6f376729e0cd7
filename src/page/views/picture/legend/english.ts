export const english = {
  title: 'Legend',
  master: 'A master is solid and has a crown. Its lane holds the nodes of its shard.',
  replica: 'A replica is outlined. It keeps its place when it is promoted.',
  stopped: 'A dashed node with a cross is down, because its process has ended.',
  paused: 'A paused node has its data, but does not reply.',
  sentinel: 'A Sentinel is a circle. A thin line joins it to the master that it monitors.',
  keys: 'A node’s bars are its keys. The last ones are hollow while a replica lags, and amber while writes are at risk.',
  noMaster: 'A hatched lane has no running master on this side of the network.',
  rejecting: 'A lane is grey, with a no-entry sign, while its master accepts no writes.',
  map: 'The clients have cached this slot map. A dashed amber range is stale. Select the map to see the actual owners.',
  request: 'A filled dot is a request, and a hollow dot is a reply.',
  write: 'A moving square is a write on its way to a replica.',
  report: 'An amber arrow is a failure report, or a link with added latency or packet loss.',
  vote: 'A black arrow is a vote, a Sentinel’s order to promote a replica, or a slot migration.',
  broken: 'A dashed link carries nothing. A cross marks where the network drops its packets.',
  partition: 'A network partition separates the nodes on the two sides of this gap.',
  voters:
    'Each dot is a voting master or a Sentinel. It is filled if that node is running on this side of the partition.',
  cut: 'The network drops this node’s packets to or from the named node. “+2” means two more nodes. Select the mark to see the link.',
  timer:
    'A node’s timer fills while it waits for a reply. It becomes a question mark at PFAIL or SDOWN, and a triangle means FAIL or ODOWN.',
  countdown:
    'This bar is a candidate’s wait before it asks for votes. It is black for the wait that ends first.',
  meter:
    'A meter counts a node’s votes (black), its failure reports (amber) or the masters that it reaches (grey). The line marks the number that it needs.',
  lacking:
    'Each square of a pile is an acknowledged write that the replica on this link lacks. Select a square to rewind to its write.',
  sent: 'The master has sent these writes, but the replica has not applied them.',
  merged:
    'More than 50 writes merge into an area. All piles share one scale, so the largest belongs to the replica that is furthest behind its source.',
  atRisk: 'Hatched amber writes are at risk, but not lost yet.',
  lost: 'Red writes that are struck out are lost. They stay with the node that acknowledged them.',
  only: 'A shard has two masters, and the other master lacks these writes.',
  followed: 'This is your own write, or the write that you selected.',
  sync: 'A full sync fills a bar along the replication link.',
  buffer: 'The replica’s output buffer fills towards its limit.',
  mesh: 'Further marks of the mesh, in the Gossip and Sentinels tabs',
  meshLink:
    'A line joins two nodes that know each other, or a Sentinel and a server that it monitors.',
  meshOneKnows:
    'The node at the start of a grey arrow knows the other node, which does not know it.',
  meshOverdue: 'A link is dashed while one of its nodes waits for an overdue reply.',
  meshImpaired: 'A solid amber link has added latency or packet loss.',
  meshCut: 'A cut link has a gap. The red cross is on the side that receives nothing.',
  meshRefused: 'A grey cross is in front of a node whose process has ended.',
  meshRequest: 'A filled dot is a request, such as PING. Its tail points back to the sender.',
  meshReply: 'A hollow dot is a reply, such as PONG. The label of a reply is hollow too.',
  meshFailure:
    'A coloured label is a message that tells the node at the arrowhead something new. An amber one reports a failure.',
  meshVote: 'A violet label is a vote or a request for one.',
  meshChange: 'A blue label announces a node, a role, a slot owner or a recovery.',
  meshSubject:
    'If several nodes are suspected, the marks and the messages are about the outlined one.',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly legend: typeof english;
  }
}
