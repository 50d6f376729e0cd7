export const english = {
  undo: 'Undo',
  redo: 'Redo',
  undoAction: 'Undo: {{action}}',
  redoAction: 'Redo: {{action}}',
  undoNothing: 'There is no action to undo.',
  redoNothing: 'There is no action to redo.',
  startOver: 'Start over',
  oneServer: 'Start with one server',
  onNodes: '{{action}} ({{names}})',
  command: 'Send a command',
  type: 'Type in terminal {{number}}',
  paste: 'Paste into terminal {{number}}',
  key: 'Press {{keys}} in terminal {{number}}',
  closeTerminal: 'Close terminal {{number}}',
  save: 'Save {{name}}',
  files: 'Load data files',
  block: 'Block network traffic',
  stop: 'Stop the operation',
  addNode: 'Add a node',
  delay: 'Change the replication delay',
  timeout: 'Change the timeout',
  serverSize: 'Change the server size',
  workload: 'Change the workload',
  setting: 'Change a setting',
  fault: 'Inject a fault',
  operation_addShard: 'New shard',
  operation_join: 'New master',
  operation_addReplica: 'New replica',
  operation_addSentinel: 'New Sentinel',
  operation_promote: 'Promote a replica',
  operation_replicate: 'Change the replication source',
  operation_moveSlots: 'Move slots',
  operation_rebalance: 'Rebalance the slots',
  operation_remove: 'Remove from the deployment',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly undo: typeof english;
  }
}
