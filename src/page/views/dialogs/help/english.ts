export const english = {
  title: 'Help',
  what: 'Slotscope simulates {{server}} replication, Sentinel and Cluster in this browser tab. Each node knows only what it has learned from messages, so the outcome of a fault follows from the protocol.',
  marks: 'Legend',
  keys: 'Keyboard shortcuts',
  timelineKeys: 'Shortcuts in the timeline',
  key_cursor: 'Move through time; hold Shift to move faster',
  key_zoom: 'Zoom in, zoom out',
  key_pan: 'Pan left or right',
  key_event: 'Previous or next event',
  key_cause: 'Go to the selected event’s cause or effect',
  key_seek: 'Go to the selected event',
  keysOn: 'Enable single-key shortcuts',
  key_space: 'Play or pause, or press a button that you reached by keyboard',
  key_enter: 'Press the focused button',
  key_moment: 'While presenting, go to the previous or next moment',
  key_step: 'Step by one message / cron tick / event',
  key_again: 'Repeat the last step, or step back',
  key_tabs: 'Switch tabs',
  key_node: 'Move between nodes',
  key_side: 'Move a node across a network partition',
  key_interrupt: 'Interrupt the command in redis-cli',
  key_console: 'Open redis-cli',
  key_wall: 'Draw a partition',
  key_menu: 'Open the node’s menu',
  key_escape: 'Cancel a seek, clear the selection, or go back',
  key_palette: 'Search answers, exercises, scenarios and commands',
  key_speed: 'Slower, faster',
  simplified: 'Simplifications',
  simplifiedText:
    'CPU, disk and network costs were measured on one machine. Modules, TLS and threads are not simulated.',
  motion: 'Motion',
  motion_system: 'System default',
  motion_reduced: 'Reduced',
  motion_full: 'Full',
  paletteInput: 'Type a question, an error or a command',
  paletteEmpty: 'Nothing was found. Try other words, or the first word of an error message.',
  palette_loading: 'Searching the guide and the manual…',
  palette_failed: 'The index of the guide and the manual could not be loaded.',
  paletteSelect: 'Select {{name}}',
  paletteSetup_config: 'Setup: Redis configuration (redis.conf, persistence, timeouts)…',
  paletteSetup_restarts:
    'Setup: restarts (supervisor, Kubernetes, Docker, systemd, volume, readiness probe)…',
  paletteSetup_network: 'Setup: network (latency, bandwidth, disk)…',
  paletteSetup_workload: 'Setup: workload (clients, library, rate, keys)…',
  paletteShow: 'Show {{name}}',
  version: 'Slotscope {{version}}, engine version {{engineVersion}}',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly help: typeof english;
  }
}
