export const english = {
  title: 'Share this run',
  intro:
    'A link contains the seed, the settings and every action, so it always opens the same run.',
  save: 'Save as a file',
  tooLong:
    'This run is too large to share as a link. Share an HTML file, or save it as a file to drop on this page.',
  name: 'Title',
  nameHint: 'What this run shows',
  start: 'Opens',
  start_fault: 'right before the first fault',
  start_now: 'at this moment',
  start_beginning: 'at the beginning',
  link: 'Link',
  actions_one: '{{count}} action, {{length}} characters.',
  actions_other: '{{count}} actions, {{length}} characters.',
  copy: 'Copy link',
  as: 'Share as',
  as_link: 'Link',
  as_figure: 'Figure',
  as_embed: 'Embed code',
  as_file: 'HTML file',
  as_video: 'Video',
  as_slides: 'Slides',
  as_picture: 'Picture',
  embedWhole: 'Embed the whole playground',
  embedFigure: 'Embed a figure',
  copyEmbed: 'Copy the code',
  embedNote: 'Paste this into an article or a slide. Its readers must be able to open {{host}}.',
  presentNote: 'Show this on a projector, with large text (key Z).',
  make: 'Make a lesson',
  makeNote: 'A lesson shows this run step by step, with captions and questions.',
  lessonTitle: 'Share this lesson',
  lessonIntro: 'The link contains the lesson with its run. Later edits need a new link.',
  builtInIntro: 'The link opens this lesson at its first step.',
  lessonTooLong:
    'This lesson is too large for a link. Share an HTML file, or save it as a file to drop on this page.',
  steps_one: '{{count}} step, {{length}} characters.',
  steps_other: '{{count}} steps, {{length}} characters.',
  assign: 'Make an assignment',
  onlyRun: 'Share only the run',
  reach_computer: 'The address {{host}} works only on this computer, while Slotscope is running.',
  reach_network: 'Only devices on the same network can open the address {{host}}.',
  longLink:
    'This link has {{length}} characters. A message holds {{discord}} in Discord and {{telegram}} in Telegram.',
  fileInstead: 'An HTML file plays on any computer.',
  toFile: 'Share an HTML file',
  fileNote:
    'The file contains the simulator, in the current language. It plays in a browser without a network, so you can attach it to an e-mail or upload it to a course site.',
  fileSave: 'Save the HTML file',
  fileWorking: 'Creating the file…',
  fileSaved: 'The file has {{size}} MB.',
  fileFailed:
    'The file could not be created ({{text}}). Check your connection, and reload the page.',
  fileNeedsBuild: 'An HTML file needs the built site. Run npm start instead of npm run dev.',
  fileFooter: 'This is a Slotscope simulation of {{servers}}. Your progress is not saved.',
  fileLicenses: 'Licences',
  fileNotStarted:
    'This Slotscope simulation needs JavaScript. If it does not start in this preview, save the file and open it in a current browser.',
  paused: 'The run is paused until you close this dialog.',
  waiting: 'Creating the link…',
  failed: 'The link could not be created: {{text}}',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly share: typeof english;
  }
}
