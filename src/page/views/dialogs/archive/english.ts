export const english = {
  title: 'File names',
  intro:
    '{{archive}} does not state the encoding of its file names. Choose the encoding that shows them correctly.',
  encoding: 'Encoding',
  open: 'Open archive',
  big5: 'Traditional Chinese (Big5)',
  gbk: 'Simplified Chinese (GBK)',
  shift_jis: 'Japanese (Shift JIS)',
  'euc-kr': 'Korean (CP949)',
  ibm866: 'Cyrillic (CP866)',
  cp850: 'Western European (CP850)',
  'windows-1252': 'Western European (Latin-1)',
  'utf-8': 'Unicode (UTF-8)',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly archive: typeof english;
  }
}
