import type { Translated } from '../../../../text/i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  title: '文件名',
  intro: '{{archive}} 没有注明文件名的编码。请选择能正确显示文件名的编码。',
  encoding: '编码',
  open: '打开压缩包',
  big5: '繁体中文（Big5）',
  gbk: '简体中文（GBK）',
  shift_jis: '日文（Shift JIS）',
  'euc-kr': '韩文（CP949）',
  ibm866: '西里尔文（CP866）',
  cp850: '西欧语言（CP850）',
  'windows-1252': '西欧语言（Latin-1）',
  'utf-8': 'Unicode（UTF-8）',
};
