export const english = {
  violation: 'The program reports: “{{message}}”',
  broken_one: 'The program’s check found {{count}} violation.',
  broken_other: 'The program’s check found {{count}} violations.',
  unbroken_one: 'No violation in {{count}} checked record.',
  unbroken_other: 'No violation in {{count}} checked records.',
  noCheck: 'The program has no check function, so no rule was checked.',
  nothingChecked: 'The program’s check has seen no record, so the result is unknown.',
  stopped: 'An error stopped the program.',
  ownErrors: 'Some requests hit an error in the program, so the result is incomplete.',
  checkFailed: 'The program’s check failed with an error.',
  quoted: '“{{text}}”',
  atLine: 'Line {{line}}: {{text}}',
  cause_lostWrite:
    '{{writer}} acknowledged a write to “{{key}}” that was lost, and {{reader}} continued without it.',
  cause_missingWrite:
    '{{writer}} acknowledged a write to “{{key}}”, but {{reader}} ran a later command without that write.',
  cause_staleRead:
    '{{reader}} answered a read of “{{key}}” without a write that {{writer}} had acknowledged.',
  cause_lostReply:
    '{{node}} executed a write to “{{key}}”, but its reply did not arrive, and the request sent it again.',
  cause_paused:
    'Request {{request}} was paused for {{pause}}, and another request ran in the meantime.',
  cause_race:
    'Two requests both read “{{key}}” before either had written it, which may be the cause.',
  mark_lostWrite: 'This write was lost',
  mark_writeAtRisk: 'This write is at risk',
  mark_staleRead: 'Stale read',
  mark_lostReply: 'Executed, but the reply did not arrive',
  mark_paused: 'The client was paused',
  limit_steps: 'The program exceeded the limit of {{total}} steps for one request.',
  limit_checkSteps: 'The check exceeded its limit of {{total}} steps.',
  limit_jobs: 'The program exceeded the limit of {{total}} promise callbacks for one request.',
  limit_memoryMb: 'The program exceeded the memory limit of {{total}} MB.',
  limit_calls:
    'The program exceeded the limit of {{total}} commands and other calls for one request.',
  limit_dataChars:
    'The program exceeded the limit of {{total}} characters sent and received for one request.',
  limit_records: 'The program exceeded the limit of {{total}} records for one run.',
  limit_historyMb: 'The recorded requests and the database exceeded the limit of {{total}} MB.',
  request: 'Request {{number}}',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly application: typeof english;
  }
}
