export const english = {
  loading: 'Starting the simulation…',
  loadingAt: 'Simulated so far: {{time}} of {{end}}',
  loadingNote: 'Everything runs in this tab. Nothing is sent anywhere.',
  centre: 'Views',
  moreViews: 'More views',
  moreViewsAt: 'More views: {{name}}',
  delay: 'Delay',
  inspector: 'Inspector',
  workbench: 'Workbench',
  terminal: 'Terminal',
  seenBy: 'View',
  everyone: 'Actual state',
  back: 'Back',
  close: 'Close',
  crashTitle: 'The simulation has stopped',
  crashText:
    'An internal check failed. This is a bug in Slotscope, not in your cluster. It is reproducible, so please report it.',
  crashClaim: 'Assertion',
  crashTime: 'Virtual time',
  crashSeed: 'Seed',
  copyReproduction: 'Copy steps to reproduce',
  startAgain: 'Start again',
  reopen: 'Reopen the run',
  newRun: 'Start a new run',
  reopens: 'Your actions are kept, so you can reopen the run and continue.',
  reopensEarlier:
    'This run has failed at this point before, so it reopens earlier, without its latest actions. Those actions are kept as another branch or attempt.',
  lostTitle: 'The simulation worker has stopped',
  lostText: 'The browser terminated the web worker that runs the simulation, or could not load it.',
  linkBad:
    'This link could not be opened because it is damaged or is not a Slotscope link. It is still in the address bar.',
  linkSavedElsewhere:
    'This address names a run with a password or another secret, and works only in the browser that saved the run. This browser does not have it, or no longer has it. Ask the sender for a link from Share, or look in your saved runs.',
  linkNoLesson:
    'This link names a lesson that was not found. Check the address. If the lesson is new, reload the page while you are online.',
  linkTooLarge:
    'This link could not be opened because its data exceeds the limit of {{max}} MiB when it is decompressed.',
  linkLater:
    'This link was created by a newer version of Slotscope and cannot be opened here. It is still in the address bar.',
  othersGoOn: 'The rest of the simulation continues. Share this run to reproduce the error.',
  othersGoOnLive:
    'The rest of the simulation continues. Send the same command again to reproduce the error.',
  sharedEarlier:
    'This run was shared from an earlier version, so the results may differ from the original.',
  sharedDropped: 'These settings are not supported here and were ignored: {{names}}.',
  sharedDiffers: 'The result differs from the run that was shared: {{changes}}.',
  shared_masters: 'master {{found}} instead of {{expected}}',
  shared_acked: '{{found}} acknowledged writes instead of {{expected}}',
  shared_lost: '{{found}} lost writes instead of {{expected}}',
  linkDetails: 'Details: {{text}}',
  workUnsaved:
    'The browser’s storage is full or blocked, so your latest work is only in this tab. Save a file, which “Open a saved run” reads.',
  unsaved_run:
    'The browser’s storage is full or blocked, so a run may be lost when you close this tab.',
  unsaved_runs:
    'The browser’s storage is full or blocked, so your question in Many runs will be lost when you close this tab.',
  unsaved_compare:
    'The browser’s storage is full or blocked, so your comparison will be lost when you close this tab.',
  unsaved_test:
    'The browser’s storage is full or blocked, so your test will be lost when you close this tab.',
  export_run: 'Save the run as a file',
  export_runs: 'Save the question as a file',
  export_compare: 'Copy the comparison’s link',
  export_test: 'Copy the test’s link',
  saveWork: 'Save my work as a file',
  otherAttempts_one:
    'This exercise has another attempt, for example from another tab. Both are kept.',
  otherAttempts_other:
    'This exercise has {{count}} other attempts, for example from other tabs. All are kept.',
  openAttempt: 'Open the other attempt',
  deleteAttempt: 'Delete the other attempt',
  outdated: 'A newer version of this site was published. Reload the page to use all of its parts.',
  reloadPage: 'Reload page',
  partsMissing:
    'Some panels or dialogs could not be loaded, but the rest of the page works. If trying again does not help, reload the page.',
  partFailed: 'This part of the page failed because of an internal error.',
  tryAgain: 'Try again',
  dismiss: 'Dismiss',
  skip: 'Skip to the nodes',
  allNodes: 'All nodes',
  closePanel: 'Close panel',
  resizeSidePanel: 'Resize side panel',
  resizeWorkbench: 'Resize workbench',
  resizeTimeline: 'Resize timeline',
  pasted: 'pasted text',
} as const;

declare module '../translate.ts' {
  interface PageWords {
    readonly app: typeof english;
  }
}
