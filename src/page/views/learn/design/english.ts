export const english = {
  settings: 'Settings',
  sites: 'Sites',
  howToMove: 'Drag a node to another site, or focus it and press ↑ or ↓.',
  howToTap: 'Drag a node to another site, or tap the node and then the site.',
  moveHere: 'Move {{name}} here',
  moveTo: 'Move {{name}} here, to site {{site}}',
  nowIn: '{{name}} is now in site {{site}}.',
  node: '{{name}}, {{role}}, in site {{site}}',
  fixedNode: '{{name}}, {{role}}, in site {{site}}. This node cannot be moved.',
  empty: 'no nodes',
  master: 'Master',
  replicaOf: 'Replica of {{name}}',
  sentinel: 'Sentinel',
  moved: 'moved',
  worstRun: 'Worst run for this goal:',
  back: 'Back to my design',
  play: 'Play the worst run',
  playAgain: 'Play it again',
  metIn_two: 'Met in both runs.',
  metIn: 'Met in all {{count}} runs.',
  missedIn: 'Missed in {{missed}} of {{runs}} runs.',
  invalid: 'The test of this design is not valid, so this goal counts as missed.',
  neverBack: 'The service had not recovered when the run ended.',
  worst_longestOutageS: 'The longest outage lasted {{value}}.',
  worst_unnecessaryFailovers: 'A master that was still running was replaced.',
  worst_lostWrites: 'Acknowledged writes lost in the worst run: {{value}}.',
  worst_writesAtRisk: 'Acknowledged writes missing from the master in the worst run: {{value}}.',
  worstValue: '{{metric}} in the worst run: {{value}}.',
  flaw_masters:
    'Site {{site}} has {{have}} of the {{all}} masters, so no majority is left to elect a replica.',
  flaw_shard:
    'Site {{site}} has every node of shard {{master}}, so no replica is left to take over.',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly design: typeof english;
  }
}
