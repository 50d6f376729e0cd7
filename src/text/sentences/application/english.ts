export const english = {
  violation: 'The program reports: “{{message}}”',
  broken_one: 'The program’s check found {{count}} violation.',
  broken_other: 'The program’s check found {{count}} violations.',
  unbrokenSoFar: 'The program has passed its check so far in this run.',
  finalUnbroken: 'The final check found no violation in this run.',
  unfinished: 'finalCheck has not run yet, so the result is unknown.',
  unmatchedFault:
    'The fault at {{name}} has not occurred, because the program has not taken that step.',
  recovering: 'No new requests start. The check waits for the deployment and the running requests.',
  catchingUp: 'The workers have {{time}} to catch up before the check.',
  unknown_notRecovered:
    'The result is unknown, because the deployment did not recover after the faults were undone.',
  unknown_requestsRunning:
    'The result is unknown, because some requests did not end. Move any endless loop to start.',
  unknown_stillWorking:
    'The result is unknown, because the program was still taking jobs, recording or writing to the database after {{time}} to catch up.',
  withdrawn:
    'check reported “{{message}}” and later withdrew it, which is a mistake in the rule. Put what must hold only in the end in finalCheck.',
  unbroken_one: 'No violation in {{count}} checked record.',
  unbroken_other: 'No violation in {{count}} checked records.',
  noCheck: 'The program has no check function, so no rule was checked.',
  nothingChecked: 'The program’s check has seen no record, so the result is unknown.',
  missing_misspelt:
    'The result is unknown, because the rule reads the records named “{{name}}”, and no call of record spells out that name. Write the same name in both places.',
  missing_nearest:
    'The result is unknown, because the rule reads the records named “{{name}}”, but the program records “{{nearest}}”. Write the same name in both places.',
  missing_unrecorded:
    "The result is unknown, because the program has not recorded “{{name}}”. If that record must never occur, write history.expectAtMost('{{name}}', 0).",
  missing_soFar: 'The result is unknown, because the program has not recorded “{{name}}” yet.',
  missing_idle:
    'The program has not recorded “{{name}}”, but it has not completed any work either, so the result is unknown.',
  neverRecorded: 'The program has made no record that its rule forbids.',
  unapplied_option: 'The simulation does not apply these ioredis options: {{names}}.',
  unapplied_unknownOption:
    'ioredis ignores these options, which its class does not have: {{names}}.',
  unapplied_misplacedOption:
    'ioredis’s Cluster ignores options in the first argument of duplicate: {{names}}. Write duplicate([], options).',
  unapplied_class:
    'The program creates a {{names}} client, which does not fit this deployment. The simulation routes its commands anyway, but ioredis would fail.',
  unapplied_event: 'The simulation never emits these ioredis events: {{names}}.',
  stopped: 'An error stopped the program.',
  ownErrors: 'Some requests hit an error in the program, so the result is incomplete.',
  checkFailed: 'The program’s check failed with an error.',
  unhandled: 'A background task failed with an unhandled error.',
  unshared_changedByRequest:
    'Each request gets a new copy of “{{name}}”, so changes to it are lost. Define a start function, even an empty one, to keep each instance’s variables.',
  unshared_changedBySetup:
    'setup changes its own copy of “{{name}}”, which the other functions never see. Set it in start instead.',
  unshared_readByCheck:
    'check and finalCheck get a new copy of “{{name}}”, without the other functions’ changes. Pass the values with record, or to finalCheck through database.',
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
  cause_resent:
    '{{node}} executed a write to “{{key}}”, but its reply did not arrive, and the client resent it after reconnecting.',
  cause_paused: '{{caller}} was paused for {{pause}}, and other work continued in the meantime.',
  cause_unanswered:
    '{{node}} executed {{command}}, but its reply never reached instance {{number}}.',
  cause_lostRequest: 'Instance {{number}} called {{command}}, but no node executed it.',
  cause_crashed: 'Instance {{number}} crashed during or directly after {{command}}.',
  cause_missedMessage:
    'Instance {{number}} missed a message on the channel “{{name}}”. Pub/Sub does not deliver it later.',
  commandOnKey: '{{command}} on “{{key}}”',
  cause_race:
    'Two requests both read “{{key}}” before either had written it, which may be the cause.',
  mark_lostWrite: 'This write was lost',
  mark_writeAtRisk: 'This write is at risk',
  mark_staleRead: 'Stale read',
  mark_lostReply: 'Executed; reply lost',
  mark_lostRequest: 'Not executed',
  mark_resent: 'Resent by the client',
  mark_paused: 'Instance paused',
  mark_crashed: 'Instance crashed',
  mark_unreceived: 'No subscriber received it',
  mark_partlyReceived: 'A subscriber missed it',
  lastWrite: 'Last write to “{{key}}”',
  waiting_one: '{{count}} job is waiting in “{{key}}”.',
  waiting_other: '{{count}} jobs are waiting in “{{key}}”.',
  pending_one: '{{count}} entry of “{{key}}” is pending in the group “{{name}}”.',
  pending_other: '{{count}} entries of “{{key}}” are pending in the group “{{name}}”.',
  limit_steps:
    'The program exceeded the limit of {{total}} steps for one request or, with start, between two waits.',
  limit_checkSteps: 'The check exceeded its limit of {{total}} steps.',
  limit_jobs:
    'The program exceeded the limit of {{total}} promise callbacks for one request or, with start, between two waits.',
  limit_memoryMb: 'The program exceeded the memory limit of {{total}} MB.',
  limit_calls:
    'The program exceeded the limit of {{total}} commands and other calls. Put a worker’s loop in start, and await each call.',
  limit_dataChars:
    'The program exceeded the limit of {{total}} characters sent and received for one request or, with start, between two waits.',
  limit_stepsPerSecond:
    'An instance exceeded the limit of {{total}} steps in one simulated second.',
  limit_callsPerSecond:
    'An instance exceeded the limit of {{total}} calls in one simulated second. Add a sleep to any loop that polls or retries.',
  limit_openCalls: 'An instance exceeded the limit of {{total}} unfinished calls and timers.',
  limit_clients:
    'An instance exceeded the limit of {{total}} Redis clients. Create them once in start, and reuse them.',
  limit_processRecords: 'The program exceeded the limit of {{total}} records for one run.',
  limit_records: 'The program exceeded the limit of {{total}} records for one run.',
  limit_historyMb: 'The records and the database exceeded the limit of {{total}} MB.',
  request: 'Request {{number}}',
  instance: 'Instance {{number}}',
  finalCheck: 'Final check',
} as const;

declare module '../../i18n/translate.ts' {
  interface PageWords {
    readonly application: typeof english;
  }
}
