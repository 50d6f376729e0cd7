export const english = {
  loading: 'Starting the simulation…',
  loadingAt: 'Simulated so far: {{time}}',
  loadingNote: 'Everything runs in this tab. Nothing is sent anywhere.',
  centre: 'Views',
  inspector: 'Inspector',
  console: 'Console',
  seenBy: 'View',
  everyone: 'Actual state',
  close: 'Close',
  copy: 'Copy',
  crashTitle: 'The simulation stopped itself',
  crashText:
    'An internal check failed. This is a bug in Slotscope, not in your cluster. It is reproducible, so please report it.',
  crashClaim: 'Claim',
  crashTime: 'Virtual time',
  crashSeed: 'Seed',
  copyReproduction: 'Copy reproduction',
  startAgain: 'Start again',
  lostTitle: 'The worker is gone',
  lostText: 'The browser ended the worker in which the simulation runs, or could not load it.',
  linkBad:
    'This link is damaged, or not one of ours, and could not be opened. It stays in the address bar.',
  linkLater:
    'This link was made by a later version of this page, and this version cannot open it. It stays in the address bar.',
  othersGoOn: 'Everybody else goes on. This run repeats it wherever it is opened.',
  othersGoOnLive: 'Everybody else goes on. The same command repeats it.',
  sharedEarlier:
    'This run was shared from an earlier version and may differ from what was seen there.',
  sharedDropped: 'Left out, because nodes cannot have it here: {{names}}.',
  sharedDiffers: 'It came out otherwise than where it was shared: {{changes}}.',
  shared_masters: 'master {{found}} instead of {{told}}',
  shared_acked: '{{found}} acknowledged writes instead of {{told}}',
  shared_lost: '{{found}} lost instead of {{told}}',
  linkDetails: 'Details: {{text}}',
  partsMissing:
    'Some panels or dialogs could not be loaded. The rest works; if trying again does not help, reload the page.',
  partFailed: 'This part of the page failed because of an internal error.',
  tryAgain: 'Try again',
  dismiss: 'Dismiss',
  skip: 'Skip to the topology',
  resizeShards: 'Resize the node list',
  resizeInspector: 'Resize inspector',
  resizeConsole: 'Resize console',
  resizeAnatomy: 'Resize failover',
  resizeTimeline: 'Resize timeline',
  resilience: 'Resilience check',
  toFailover: 'Back to the failover timeline',
} as const;

declare module '../translate.ts' {
  interface PageWords {
    readonly app: typeof english;
  }
}
