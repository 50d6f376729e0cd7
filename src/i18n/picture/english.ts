export const english = {
  save: 'Save as a file: {{title}}',
  svg: 'a drawing, sharp at any size',
  png: 'pixels, for chats and tickets',
  csv: 'its figures, for a spreadsheet',
  saveStage: 'Save the topology as {{form}}',
  noStage: 'the topology is not on screen',
  ofRun: '{{title}} · Redis 7.0.15 as Slotscope simulates it · seed {{seed}}, at {{at}}',
  failed: '{{title}} could not be saved: {{why}}',
} as const;

declare module '../translate.ts' {
  interface PageWords {
    readonly picture: typeof english;
  }
}
