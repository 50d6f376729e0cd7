export const english = {
  make: 'Make an assignment',
  makeIntro:
    'Choose the exercises and send the link to your students. Each student hands in a short text, which you paste into the class table.',
  titleField: 'Title (optional)',
  link: 'Link for students',
  chooseOne: 'Choose at least one exercise.',
  preview: 'Open as a student',
  mine: 'My assignment',
  assignment: 'Assignment',
  exercises: 'Exercises',
  start: 'Start: {{title}}',
  goOn: 'Continue: {{title}}',
  lesson: 'Lesson',
  steps: '{{done}} of {{of}} steps',
  challenge: 'Challenge',
  notStarted: 'Not started',
  started: 'Started',
  howToSolve: 'To solve this lesson, answer its questions and do its tasks without “Show me”.',
  earlierWork: 'This exercise has changed since you did it. Your earlier work still counts.',
  startsOver: 'This exercise has changed since you began it, so it starts from the beginning.',
  firstAnswers:
    'Your first answer to each question is recorded. A wrong answer does not stop you from solving a lesson. Hints count wherever you read them, and seeing the diagnosis of a challenge counts as using every hint.',
  missing: 'This version of the page does not have these exercises: {{names}}. Tell your lecturer.',
  notCarried: 'A lesson is missing, because the end of the link was cut off. Open the whole link.',
  carried: 'Written by the author of this assignment',
  ownLessons: 'Your own lessons',
  tooLong: 'Your own lessons are too large for one link. Choose fewer of them.',
  keptSeeds:
    'You began this assignment under the name {{name}}. Your work is kept, and your lecturer will see both names.',
  leave: 'Leave the assignment',
  classTable: 'Class table',
  pasteHere: 'Paste results here',
  pasteHint:
    'Paste or drop results, whole emails or a spreadsheet column. Add your own lesson files too. Nothing leaves this browser, and the table is kept until you close this tab.',
  add: 'Add results',
  chooseFiles: 'Choose files',
  exportCsv: 'Export CSV',
  stillReplaying: 'Wait until all results have been replayed.',
  clear: 'Clear the table',
  progress: 'Replayed: {{done}} of {{of}} students',
  noAssignment: 'Without an assignment',
  group: '{{title}} (results: {{count}})',
  student: 'Student',
  solvedBy: 'Solved by {{count}}',
  status_waiting: 'Waiting',
  status_unsolved: 'Not solved',
  status_refused: 'Rejected',
  status_unknown: 'Not judged',
  actions_one: '1 action, target {{target}}',
  actions_other: '{{count}} actions, target {{target}}',
  changes_one: '1 change, target {{target}}',
  changes_other: '{{count}} changes, target {{target}}',
  hints: 'hints: {{used}} of {{of}}',
  oldRules: 'judged by the old rules',
  quoted: '“{{title}}”',
  changed:
    'These exercises have changed since some students did them, so their work is judged by the old rules: {{titles}}.',
  remarksHeader: 'Explanation of remarks',
  remarkOn: '“{{title}}”: {{reason}}',
  leftOutBecause: 'A result was left out. {{reason}}',
  answers: 'first answers: {{correct}} of {{of}} correct',
  openRun: 'Open this student’s run',
  wrongAnswers: 'Commonest wrong answers',
  mark_correct: 'Correct: {{count}}',
  mark_wrong: 'Wrong: {{count}}',
  mark_unsure: 'Not sure: {{count}}',
  mark_late: 'Answered after seeing a later step: {{count}}',
  mark_undecided: 'Not decided by the run: {{count}}',
  leftOut: 'Results that were left out: {{count}}',
  remarks: 'Remarks on results in the table: {{count}}',
  reason_truncated: 'Damaged: the beginning or the end of the result is missing.',
  reason_checksum: 'Damaged or altered: the checksum does not match.',
  reason_tooLarge: 'Too large: a result is limited to {{max}} characters.',
  reason_malformed: 'Altered: the data is not a valid result, or expands to more than 1 MB.',
  reason_newer: 'A newer version of Slotscope made this result. Update this page to read it.',
  reason_otherAssignment: 'The result belongs to another assignment.',
  reason_wrongSeed:
    'Altered: a seed does not match the one generated for this student and assignment.',
  reason_duplicate: 'Duplicate: the table already has this work.',
  reason_replaced:
    'A later result with the same name replaces this work. Students who share a name should add their student numbers.',
  reason_otherChallenge: 'Altered: the solution does not belong to this exercise.',
  reason_notAllowed: 'Altered: the exercise does not allow one of the actions or answers.',
  reason_beforeStart: 'Altered: an action comes before the start of the challenge.',
  reason_afterCheck: 'Altered: an action comes after the check.',
  reason_outOfTime: 'Altered: the run exceeds the challenge’s time limit.',
  reason_unconfirmed: 'The result claims success, but the replay does not confirm it.',
  reason_unknownExercise:
    'This page does not have the exercise. Add its lesson file, or open the assignment’s link in this browser and add the results again.',
  reason_editedExercise:
    'The student played a different version of the exercise. Add the lesson file of that version.',
  reason_notReplayed: 'The replay failed: {{detail}}',
  reason_relabelled: 'The name in front of the result was changed to {{detail}}.',
  reason_renamed:
    'The student began this work under the name {{detail}}, and changed the name later.',
  reason_olderEngine:
    'An older engine made this result, so the replay may differ from the student’s run.',
  reason_changedExercise: 'The exercise has changed, so this work was judged by the old rules.',
  reason_sameActions: 'The actions and their times are identical to those of {{detail}}.',
  fakes: 'What a student could still fake',
  fakesIntro:
    'A replay proves that the actions solve the exercise. It does not prove who found them. A student could:',
  fake_rehearse:
    'play an exercise in another browser first, and then give the correct first answers;',
  fake_helper: 'let another person play, or type another person’s name;',
  fake_copy:
    'repeat a classmate’s answers, actions or design, which usually work with other seeds too;',
  fake_edit:
    'edit the answers, the hints or the use of “Show me” in a result, and compute a valid checksum from the public source code.',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly homework: typeof english;
  }
}
