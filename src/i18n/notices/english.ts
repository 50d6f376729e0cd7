export const english = {
  fileBadQuestion: 'This question cannot be opened. {{why}}',
  lessonBad: 'This lesson cannot be opened: {{why}}.',
  branched: 'You changed the past: this is a new branch. The old future is kept.',
  copied: 'Copied',
  copyFailed: 'The browser did not allow copying. Copy the text yourself.',
  wallSeparatesNobody:
    'That line does not separate any nodes. Draw it between them, or as a loop around some.',
  lassoEmpty: 'No node is inside that loop.',
  problem: 'Something cannot be shown ({{text}}). The run goes on.',
  error: 'Refused: {{text}}',
  liveNoPace:
    'Real programs are connected to this world: its time cannot be paused, slowed or hurried.',
  liveNoOpen: 'This page is attached to a bridge. Other runs open in a page of their own.',
  liveNoBranch:
    'A live world goes on while you look back: its past cannot be changed. Go back to now.',
  livePortRefused:
    'The system does not give this node port {{port}}: another program has it, or this user may not open it. Restart the node at another address.',
  linkTooLong:
    'This run is too long for a link, so the address bar is empty. Save the run as a file instead.',
  storageFull: 'The storage of this browser is full: this run is not kept. Save it as a file.',
  keptGone: 'This browser does not have that run any more.',
  slowedUpTo: 'only in runs of up to {{max}} nodes',
  untilNone: 'None came within {{seconds}} s: the run stands still here.',
  fileOther: 'This is not a run that Slotscope saved.',
  fileDamaged: 'This file is damaged: it ends too early, or was changed.',
  laterVersion:
    'This file was made by a later version of this page, and this version cannot open it.',
  runTooLarge: 'This run is larger than the {{max}} MiB that a file may have.',
  runFileTooLarge: '{{name}} has {{size}} MB. A saved run has at most {{max}} million characters.',
  starting: 'The nodes are starting.',
  'error.tooLargeToTry': 'Causes, remedies and losses are only tried up to {{max}} nodes.',
  'error.tooManyNodes': 'A run has at most {{max}} nodes; this would be {{given}}.',
  'error.tooManyDirectives':
    'A run takes at most {{max}} directives; these are {{given}}. Leave out what does not matter to it.',
  'error.tooManyActions': 'A run takes at most {{max}} faults and other actions. Open a new one.',
  'error.tooManyFiles':
    'At most {{max}} files can be given to a node at once; these are {{given}}.',
  'error.givenBytes': 'At most 16 MB can be given to a node at once.',
  'error.commandWords': 'A command has at most {{max}} words; this one has {{given}}.',
  'error.commandBytes': 'A command has at most 64 KiB; this one has {{given}} bytes.',
  confTooLong:
    'This file has {{given}} directives. At most {{max}} can be read, so none of them was taken.',
  fileTooLarge:
    '{{name}} has {{size}} MB. Commands to replay and settings can have at most {{max}} MB.',
  file_redis: '{{names}}: files of a Redis server. Give them to a node in the Persistence tab.',
  file_packed:
    '{{names}}: packed. If there is a dump inside, give the file to a node in the Persistence tab as it is; unpack anything else first.',
  file_zip:
    '{{names}}: packed. Unpack it first. A dump then goes to a node in the Persistence tab.',
  file_document: '{{names}}: a picture or a document. Copy the text out of it and paste it here.',
  file_binary: '{{names}}: no text, so there is nothing in it that could be opened here.',
  file_unreadable: '{{names}}: cannot be read. It is a folder, or has changed since it was chosen.',
  givenTooLarge: '{{name}} has {{size}} MB. At most {{max}} MB can be given to a node.',
  givenUnpacksTooLarge:
    '{{name}} has more than {{max}} MB when it is unpacked. No more can be given to a node.',
  nodesLine: 'Line {{line}} is none of CLUSTER NODES: {{text}}',
  said: '{{text}}',
  whyNot_nothingSelected: 'Select a node first.',
  whyNot_alreadyDown: 'It is not running.',
  whyNot_isRunning: 'It is running.',
  whyNot_notPaused: 'It is not paused.',
  whyNot_alreadyPaused: 'It is already paused.',
  whyNot_hasPower: 'Its host has power.',
  whyNot_noPower: 'Its host has no power.',
  whyNot_inForce: 'It is so already.',
  whyNot_notInForce: 'Nothing of the kind is in force there.',
  whyNot_everyone: 'That is everybody: no node is left on the other side.',
  whyNot_nothingToHeal: 'No link is cut, slow or lossy.',
} as const;

declare module '../translate.ts' {
  interface PageWords {
    readonly notices: typeof english;
  }
}
