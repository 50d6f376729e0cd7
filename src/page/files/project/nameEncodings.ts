/** The encodings of an archive's names. Windows uses the code page of its language, and does not record it. */
import { toByteArray } from '../../../model/base/utf8.ts';

/** The browser languages that suggest each encoding. The first match applies. */
const LANGUAGES = {
  big5: /^zh-(?:TW|HK|MO|Hant)/,
  gbk: /^zh\b/,
  shift_jis: /^ja\b/,
  'euc-kr': /^ko\b/,
  ibm866: /^(?:ru|uk|be|bg)\b/,
  cp850: null,
  'windows-1252': null,
  'utf-8': null,
};

export type NameEncoding = keyof typeof LANGUAGES;
export const NAME_ENCODINGS = Object.keys(LANGUAGES) as readonly NameEncoding[];

/** The upper half of code page 850, which `TextDecoder` lacks. It has the accented letters of zip's default, 437. */
const CP850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00AD±‗¾¶\u00A7÷¸°¨·¹³²■\u00A0';

export function suggestEncoding(languages: readonly string[]): NameEncoding {
  const [first = 'cp850'] = languages.flatMap((language) =>
    NAME_ENCODINGS.filter((encoding) => LANGUAGES[encoding]?.test(language)),
  );
  return first;
}

/** Returns a function that decodes a binary string. */
export function createNameDecoder(encoding: NameEncoding): (name: string) => string {
  if (encoding === 'cp850')
    return (name) =>
      name.replaceAll(/[\x80-\xFF]/g, (one) => CP850.charAt(one.charCodeAt(0) - 0x80));
  const decoder = new TextDecoder(encoding);
  return (name) => decoder.decode(toByteArray(name));
}
