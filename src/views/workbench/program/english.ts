export const english = {
  title: 'Application',
  write: 'Write an application',
  open: 'Write an application as a JavaScript program',
  backToTraffic: 'Replace the application with traffic',
  menu: 'Program: {{name}}',
  own: 'Your own program',
  opened: 'Opened program {{number}}',
  edited: 'edited',
  hint: 'The reference below lists the functions that you can call.',
  showRunning: 'Show the running program',
  version: 'Version',
  restore: 'Restore the original',
  undoRestore: 'Bring back my changes',
  editor: 'Source code',
  editorMissing: 'The editor could not be downloaded. Check your connection and reload the page.',
  notShared:
    'Not shared: each request gets a new copy of this variable. Keep shared state in Redis or the database.',
  tooLong: 'A program can have at most {{chars}} characters.',
  deployment: 'This version runs on:',
  run: 'Run',
  runAgain: 'Run again with the same faults',
  runWithout: 'Run without the faults',
  notApplied: 'Your changes apply to the next run.',
  inSetup: 'The program’s setup has not finished yet.',
  latest: 'Latest requests',
  counts: '{{done}} succeeded, {{errors}} failed',
  busy: 'The simulation is waiting for the program.',
  stop: 'Stop the program',
  hung: 'The program did not respond, so it was stopped. Its text has been kept.',
  blocked: 'The program did not respond the last time, so it was not started again.',
  edit: 'Show the program',
  allow: 'Allow it to run',
  reference: 'Reference',
  ref_setup: 'Runs first, and again if Redis was unavailable. Optional.',
  ref_request:
    'Starts at the chosen rate, so requests overlap. They share only Redis and the database. Each returned text is counted, and an uncaught error fails the request.',
  ref_check: 'States the rule. It can run while requests are unfinished.',
  ref_commands:
    'Commands have ioredis’s names and results. By default, one fails after 1 s without a reply, and its outcome is then unknown. Unlike ioredis, this client never resends it.',
  ref_multi:
    'Runs a transaction. Returns [error, result] pairs, or null if a key of redis.watch has changed. Here each request has its own connection; requests that share one also share WATCH.',
  ref_wait:
    'Returns how many replicas have the request’s writes. It uses the previous command’s connection. A real cluster client may send it to another node.',
  ref_nodes: 'Return a client for the replicas, or for one node.',
  ref_record: 'Saves a JSON value for check.',
  ref_counts:
    'Report a violation if one value was recorded twice, or more than count times. The optional message is a text, or a function of the value and its count.',
  ref_expect:
    'State any other rule. Each record has a value, request, instance and time. A violation lists the requests of the given records.',
  ref_time: 'Time and random numbers come from the simulation.',
  ref_database:
    'An outside database that never fails. A call takes at least 20 ms. setIf returns whether it wrote.',
  ref_log: 'Adds a line to the request’s steps.',
  limits:
    'One request may use {{total}} steps, {{commands}} calls and {{memory}} MB. A run may have {{count}} requests at once, and {{entries}} records.',
} as const;

declare module '../../../i18n/translate.ts' {
  interface PageWords {
    readonly program: typeof english;
  }
}
