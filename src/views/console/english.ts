export const english = {
  tab: 'redis-cli',
  input: 'Command for {{endpoint}}',
  follow: 'Follow MOVED and ASK, as redis-cli -c',
  clear: 'Clear',
  endpoint: 'Endpoint',
  welcome:
    'redis-cli on any node. Try SET user:1 hello, then CLUSTER NODES; or redis-cli --cluster check {{endpoint}}. Tab completes, ↑ recalls.',
  welcomeAlone:
    'redis-cli on any server. Try SET user:1 hello, then INFO replication. Tab completes, ↑ recalls.',
  tooLong:
    'Not sent: the line has {{bytes}} bytes, and at most {{max}} fit into the history of a run. It is still in the input.',
  noSuchEndpoint: 'Could not connect: no node of this cluster has that address.',
  tooManyRepeats: 'At most 100 repetitions.',
  log: 'Replies',
  dropped: 'Older lines were dropped.',
  unanswered: 'No reply yet. The command may be blocked.',
  listening: 'Incoming messages are printed as they arrive.',
  working:
    'The command is running or waiting for input. Stopping it now leaves its work unfinished.',
  interrupt: 'Stop',
  still: 'The run is paused. The reply arrives when it continues.',
  past: 'You are viewing the past. The next command starts a new branch.',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly console: typeof english;
  }
}
