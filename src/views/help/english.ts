export const english = {
  title: 'Help',
  what: 'Slotscope runs a model of Redis 7.0.15 Cluster in this tab: every node knows only what messages told it. What comes of a fault is never scripted.',
  marks: 'Marks',
  mark_master: 'Master: a disc; the arc is its share of the 16384 slots',
  mark_replica: 'Replica: a ring, tied to its master; the gap shows its lag',
  mark_belief:
    'Belief ring: a tick for every other node. Grey and short: fine. Amber: PFAIL. Red and long: FAIL',
  mark_messages:
    'Messages: grey gossip, red diamond FAIL, green the stream to replicas, dark clients',
  mark_ballots:
    'Violet triangle: hollow, it asks for a vote; filled, it says yes. It points where it flies',
  mark_down: 'Cross: killed. Two bars: paused. Broken outline: no power',
  mark_election:
    'Violet hand: election delay. Violet ring: a part for each voter, filled up to the notch, which is the majority',
  mark_sentinel: 'Square: a Sentinel; its ring says whom it takes for down',
  mark_quorum:
    'Red ring: Sentinels that find this master down, and the quorum as a notch. The dead count, dotted, and cannot agree',
  mark_wall: 'Hatched line: a network partition. Its cross heals it',
  words: 'Words',
  word_slot: 'slot',
  meaning_slot: 'One of 16384 parts of all keys; CRC16 of a key says in which it lies.',
  word_gossip: 'gossip',
  meaning_gossip: 'Each PING and PONG also tells what its sender believes of a few other nodes.',
  word_pfail: 'PFAIL',
  meaning_pfail: 'One node’s own suspicion: no answer for a node-timeout.',
  word_fail: 'FAIL',
  meaning_fail: 'A majority of masters holds the suspicion; everybody is told at once.',
  word_epoch: 'epoch',
  meaning_epoch:
    'A number that grows with each election. Of two claims to a slot the greater one wins.',
  word_offset: 'offset, lag',
  meaning_offset:
    'Bytes of the replication stream, and how many of them a replica has yet to apply.',
  word_acked: 'acked, lost',
  meaning_acked:
    'The client was told OK. Replication is asynchronous: a write can be acknowledged and still be lost.',
  keys: 'Keys',
  timelineKeys: 'Keys in Lanes and events',
  key_cursor: 'Move through time; with Shift faster',
  key_zoom: 'Zoom in, zoom out',
  key_pan: 'Earlier, later',
  key_event: 'Event before, event after',
  key_cause: 'Cause of the chosen event, what came of it',
  key_seek: 'Go to the chosen event',
  keysOn: 'Single-letter keys are on',
  key_space: 'Play or pause, whatever has the focus',
  key_enter: 'Press the focused button',
  key_step: 'Step by one message / cron tick / event',
  key_again: 'The same step again, and back',
  key_tabs: 'Switch tabs',
  key_node: 'Move among the nodes of the topology',
  key_interrupt: 'Interrupt the command in redis-cli',
  key_console: 'Open redis-cli',
  key_wall: 'Draw a partition',
  key_menu: 'Menu of the node',
  key_escape: 'Leave presentation mode, or select nothing',
  key_palette: 'All commands',
  key_speed: 'Slower, faster',
  simplified: 'What is simplified',
  simplifiedText:
    'CPU, disk and network costs are measured numbers of one machine. Modules, TLS and threads are not simulated.',
  motion: 'Motion',
  motion_system: 'As the system',
  motion_reduced: 'Reduced',
  motion_full: 'Full',
  paletteTitle: 'Commands',
  paletteInput: 'Type what you want to do',
  paletteEmpty: 'No command has that name.',
  paletteSelect: 'Select {{name}}',
  paletteShow: 'Show {{name}}',
  crashTest: 'Make the simulation fail, to see the crash screen',
  engine: 'Engine version {{version}}',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly help: typeof english;
  }
}
